// What the verify.groovy of these projects share: build an application, look into its jar, and run it as a cluster.

import groovy.json.JsonSlurper
import java.nio.file.Files
import java.util.concurrent.TimeUnit
import java.util.zip.ZipFile
import java.util.zip.ZipInputStream

class Project {

    static final String JAVA_HOME = System.getProperty('java.home')
    /** What Petclinic has besides Web MVC and Actuator. */
    static final List<String> PETCLINIC = ['thymeleaf', 'data-jpa', 'validation', 'cache']
            .collect { "org.springframework.boot:spring-boot-starter-$it".toString() } + 'com.h2database:h2'

    File basedir
    File repository
    String springBootVersion

    /** A file of the source tree. */
    File source(String path) {
        new File(basedir, "../../../../../$path").canonicalFile
    }

    /** The code blocks in one language of a page of the manual. */
    List<String> blocks(String page, String language) {
        (source("docs/$page").getText('UTF-8') =~ /(?s)```$language\n(.*?)```/).collect { it[1] }
    }

    /** The one Gradle block of a page. */
    String gradleBlock(String page) {
        def found = blocks(page, 'text').findAll { it.contains('dependencies {') }
        assert found.size() == 1
        found[0]
    }

    /** A new folder with files, given by path and text. Build files from the manual get the Spring Boot of these projects. */
    File folder(String name, Map<String, String> files) {
        def shown = (blocks('guide/02-getting-started.md', 'xml')[0] =~ /<version>(.+)</)[0][1]
        // Gradle would mix an older Spring Boot with the one that the starter is built with.
        def adapt = { String text ->
            shown == springBootVersion ? text : text.replace(shown, springBootVersion).replace('(platform(', '(enforcedPlatform(')
        }
        def folder = new File(basedir, name)
        assert !folder.exists() || folder.deleteDir()
        files.each { path, text ->
            def file = new File(folder, path)
            file.parentFile.mkdirs()
            file.setText(path in ['pom.xml', 'build.gradle.kts'] ? adapt(text) : text, 'UTF-8')
        }
        folder
    }

    /** The Java sources of a project here, by path. */
    Map<String, String> sources(String project) {
        def path = 'src/main/java/com/example'
        source("src/it/pre-release/$project/$path").listFiles().collectEntries { ["$path/$it.name".toString(), it.text] }
    }

    /** Packages a folder with Maven, which finds what is published as it does for the projects themselves. */
    File maven(File folder) {
        def users = new File(System.getProperty('maven.repo.local') ?: "${System.getProperty('user.home')}/.m2/repository")
        def settings = new File(folder, 'settings.xml')
        settings.text = source('src/it/settings.xml').text.replace('@localRepositoryUrl@', users.toURI().toString())
        build(folder, "${System.getProperty('maven.home')}/bin/mvn", '-B', '-q', '-s', "$settings", 'package')
        new File(folder, 'target/app.jar')
    }

    /** Packages a folder with Gradle, whose mavenLocal() is the repository of the projects. */
    File gradle(File folder) {
        def gradle = System.getenv('PATH').split(File.pathSeparator).collect { new File(it, 'gradle') }.find { it.file && it.canExecute() }
        if (!gradle) {
            throw new IllegalStateException('This project needs Gradle 9, and there is no `gradle` on the PATH.')
        }
        build(folder, "$gradle", '--no-daemon', '--show-version', '--warning-mode=fail', 'bootJar')
        assert new File(folder, 'build.txt').text =~ /(?m)^Gradle 9\./
        new File(folder, "build/libs/${folder.name}.jar")
    }

    private void build(File folder, String... command) {
        def log = new File(folder, 'build.txt')
        def builder = new ProcessBuilder([*command, "-Dmaven.repo.local=$repository"]*.toString())
        builder.environment().put('JAVA_HOME', JAVA_HOME)
        assert builder.directory(folder).redirectErrorStream(true).redirectOutput(log).start().waitFor() == 0: log.text
    }

    /** The names of the jars in a packaged application. */
    List<String> libraries(File jar) {
        new ZipFile(jar).withCloseable { zip ->
            zip.entries().findAll { it.name ==~ /BOOT-INF\/lib\/.+/ }.collect { it.name - 'BOOT-INF/lib/' }.sort()
        }
    }

    /** The paths of all files on the class path of a packaged application, each as often as it is there. */
    List<String> classPath(File jar) {
        def paths = []
        new ZipFile(jar).withCloseable { zip ->
            zip.entries().findAll { !it.directory }.each { entry ->
                if (entry.name.startsWith('BOOT-INF/classes/')) {
                    paths << entry.name - 'BOOT-INF/classes/'
                } else if (entry.name.startsWith('BOOT-INF/lib/')) {
                    def library = new ZipInputStream(zip.getInputStream(entry))
                    for (def inner = library.nextEntry; inner; inner = library.nextEntry) {
                        paths << inner.name
                    }
                }
            }
        }
        paths.findAll { !it.endsWith('/') }
    }

    void assertNoDuplicateClasses(File jar) {
        def classes = classPath(jar).findAll { it.endsWith('.class') && !it.endsWith('module-info.class') }
        def duplicates = classes.countBy { it }.findAll { it.value > 1 }.keySet()
        assert duplicates.isEmpty()
    }

    /** Asserts that the application has exactly the versions of one column of the table of oldest versions. */
    void assertOldestVersions(File jar, String column, String otherCodec) {
        def section = source('docs/reference/compatibility.md').getText('UTF-8').split('## Oldest versions')[1].split('\n## ')[0]
        def rows = section.readLines().findAll { it.startsWith('| ') }.collect { it.split(/\|/)*.trim() }
        def index = rows.head().findIndexOf { it == column }
        assert index > 0
        def stated = rows.tail().findAll { it[index] && !it[1].contains(otherCodec) }
        assert stated.size() >= 5
        def libraries = libraries(jar)
        stated.each { row ->
            def artifact = (row[2] =~ /`(.+)`/)[0][1]
            assert libraries.findAll { it ==~ /$artifact-\d.*/ } == ["$artifact-${row[index]}.jar".toString()]
        }
    }

    /** Builds an application like Petclinic without the starter, with it, and with a recipe of docs/how-to/packaging.md, and checks the last. */
    void checkOnePlatform(String buildFile, String without, String standard, String recipe, Closure<File> tool) {
        def empty = ['src/main/java/Main.java': 'public class Main { public static void main(String[] args) {} }']
        def base = tool(folder('without', empty + [(buildFile): without])).length()
        def whole = tool(folder('standard', sources('shop') + [(buildFile): standard]))
        def small = tool(folder('small', sources('shop') + [(buildFile): recipe]))
        println "The jar has $base bytes. The starter adds ${whole.length() - base}, and ${small.length() - base} for one platform."

        def stated = (source('docs/how-to/packaging.md').getText('UTF-8') =~ /(\d+) MB/).collect { it[1] as long }
        assert stated.size() == 2
        // Maven's and Gradle's jars differ a little, and may round to different numbers.
        [whole, small].eachWithIndex { jar, i -> assert Math.abs((jar.length() - base) / 1e6d - stated[i]) < 1 }
        assert !libraries(small).any { it.contains('incubator') }
        assert classPath(small).findAll { it ==~ /.+\.(so|dll|dylib|jnilib)/ }.sort() == [
            'META-INF/native/libnetty_quiche42_linux_x86_64.so',
            'META-INF/native/libnetty_transport_native_epoll_x86_64.so',
            'org/sqlite/native/Linux/x86_64/libsqlitejdbc.so']
        runShop([small, small]) { nodes -> nodes.each { assert it.actuator('health').status == 'UP' } }
    }

    /** Starts one node of each jar, on loopback, and ends them after the check. */
    void run(List<File> jars, Closure check) {
        def folder = Files.createTempDirectory(basedir.toPath(), 'cluster-').toFile()
        def nodes = jars.withIndex(1).collect { jar, number -> new NodeProcess(jar: jar, name: "n$number@shop", folder: folder) }
        try {
            nodes*.start()
            check(nodes)
        } finally {
            nodes*.process*.destroyForcibly()*.waitFor()
        }
    }

    /** Runs the shop as a cluster: messages, a map and a job, then the further check. At last a node reads the map from its disk alone. */
    void runShop(List<File> jars, Closure further = {}) {
        jars.toUnique().each { assertNoDuplicateClasses(it) }
        run(jars) { List<NodeProcess> nodes ->
            nodes.each { node ->
                (nodes - node).each { node.awaitLog("$it.name says hello") }
                nodes.each { node.awaitLog("The map has hello of $it.name") }
            }
            NodeProcess.await('a run of the job') { nodes.any { it.log.text.contains('The job runs') } }
            further(nodes)
            nodes.each { assert !(it.log.text =~ /\bERROR\b/) }
            nodes*.stop()

            def alone = nodes.first()
            alone.start()
            nodes.each { alone.awaitLog("The map has hello of $it.name") }
        }
    }
}

class NodeProcess {

    File jar
    String name
    File folder
    File log
    Process process
    private int starts

    void start() {
        log = new File(folder, "$name-${++starts}.txt")
        def properties = [
            'barrel.p2p.node-name': name,
            'barrel.p2p.data-dir': name,
            'barrel.p2p.cookie': 'a-secret-of-these-projects',
            'barrel.p2p.discovery.dir': 'contacts',
            'barrel.p2p.bind-address': '127.0.0.1',
            'barrel.p2p.advertise-address': '127.0.0.1',
            'spring.application.name': 'shop',
            'server.address': '127.0.0.1',
            'server.port': 0,
            'management.endpoints.web.exposure.include': 'health,metrics,p2p']
        def command = ["$Project.JAVA_HOME/bin/java", '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '--enable-native-access=ALL-UNNAMED',
                *properties.collect { "-D$it.key=$it.value" }, '-jar', jar]
        process = new ProcessBuilder(command*.toString()).directory(folder).redirectErrorStream(true).redirectOutput(log).start()
    }

    void stop() {
        process.destroy()
        assert process.waitFor(2, TimeUnit.MINUTES)
    }

    void awaitLog(String text) {
        await("'$text' in $log") {
            assert process.alive: "$name has ended:\n$log.text"
            log.text.contains(text)
        }
    }

    /** The JSON of an endpoint; any status but 200 fails. */
    def actuator(String path) {
        awaitLog('Started ShopApplication')
        def port = (log.text =~ /Tomcat started on port (\d+)/)[0][1]
        new JsonSlurper().parse(URI.create("http://127.0.0.1:$port/actuator/$path").toURL(), [requestProperties: [Accept: 'application/json']])
    }

    static void await(String what, Closure<Boolean> condition) {
        def deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(4)
        while (!condition()) {
            assert System.nanoTime() < deadline: "Waited in vain for $what"
            sleep 200
        }
    }
}

new Project(basedir: basedir, repository: localRepositoryPath, springBootVersion: springBootVersion)
