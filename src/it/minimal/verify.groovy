import groovy.json.JsonSlurper
import groovy.xml.XmlSlurper
import java.util.zip.ZipFile

def report = new XmlSlurper().parse(new File(basedir, 'target/surefire-reports/TEST-com.example.minimal.MinimalApplicationTests.xml'))
assert report.@tests == '4' && report.@failures == '0' && report.@errors == '0' && report.@skipped == '0'

def log = new File(basedir, 'build.log').text
assert log.contains('Building minimal')
// The starter alone brings neither a web server nor the actuator.
assert !log.contains('Tomcat') && !new File(basedir, 'target/data/store').exists()

// What would be published: the jars beside the one this project was built with, and the model it was built with.
def root = basedir.toPath().resolve('../../../..')
def modules = ['barrel-p2p-core', 'barrel-p2p-netty-quic', 'barrel-p2p-spring-boot-starter', 'barrel-p2p-test']
def relocated = ['bcprov-jdk18on', 'jackson-core', 'protobuf-java']
for (module in modules) {
    def installed = new File(localRepositoryPath, "io/barrel/p2p/$module").listFiles().find { it.directory }
    def entries = { String suffix ->
        new ZipFile(root.resolve("$module/target/$module-${installed.name}${suffix}.jar").toFile()).withCloseable { jar ->
            jar.entries().collect { it.name }
        }
    }
    assert 'META-INF/LICENSE' in entries('') && "META-INF/sbom/${module}.cdx.json".toString() in entries('')
    assert entries('-sources').any { it.endsWith('/package-info.java') }
    assert entries('-javadoc').any { it.endsWith('/package-summary.html') }

    def model = new XmlSlurper().parse(new File(installed, "$module-${installed.name}.pom"))
    assert model.name.text() && model.description.text() && model.licenses.license.name.text()
    ['parent', 'dependencyManagement', 'build', 'profiles'].each { assert model."$it".isEmpty() }
    assert model.dependencies.dependency.size() > 0
    model.dependencies.dependency.each {
        assert it.version.text() ==~ /\d.+/
        assert it.scope.text() in (it.artifactId.text() in relocated ? ['provided'] : ['compile', 'runtime'])
    }
}

def bomDirectory = new File(localRepositoryPath, 'io/barrel/p2p/barrel-p2p-bom').listFiles().find { it.directory }
def version = bomDirectory.name
def bom = new XmlSlurper().parse(new File(bomDirectory, "barrel-p2p-bom-${version}.pom"))
assert bom.parent.isEmpty() && bom.dependencies.isEmpty()
assert bom.dependencyManagement.dependencies.dependency.collect { [it.artifactId, it.version]*.text() } ==
        (modules + 'barrel-p2p-spring-boot-starter-netty-quic').sort().collect { [it, version] }

// The core's jar names each relocated library with its version, and has no file of theirs but relocated classes.
new ZipFile(root.resolve("barrel-p2p-core/target/barrel-p2p-core-${version}.jar").toFile()).withCloseable { jar ->
    def text = { String name -> jar.getInputStream(jar.getEntry(name)).getText('UTF-8') }
    def components = new JsonSlurper().parseText(text('META-INF/sbom/barrel-p2p-core.cdx.json')).components
    for (library in relocated) {
        def listed = components.find { it.name == library }
        assert listed.licenses && text("META-INF/licenses/${library}.txt").contains("$library $listed.version,")
    }
    assert text('META-INF/licenses/jackson-core/NOTICE') && text('META-INF/licenses/jackson-core/LICENSE')
    assert jar.entries().collect { it.name }.findAll { it =~ /^(org|com|tools)\/|java\.security|META-INF\/versions|\.(SF|RSA)$/ } == []
}

// The starter's Javadoc has a page for each documented type, and for no other top-level type.
def documented = root.resolve('docs/reference/stability.md').toFile().readLines('UTF-8')
        .findAll { it.startsWith('| `io.barrel.p2p.spring.boot.') }
        .collectMany { row -> (row =~ /`([A-Z]\w+)`/).collect { it[1] } }
def starter = 'barrel-p2p-spring-boot-starter'
new ZipFile(root.resolve("$starter/target/$starter-$version-javadoc.jar").toFile()).withCloseable { jar ->
    def pages = jar.entries().collect { it.name }.findAll { !it.contains('/class-use/') }
    assert pages.collectMany { page -> (page =~ /\/([A-Z]\w+)\.html/).collect { it[1] } }.sort() == documented.sort()
}
