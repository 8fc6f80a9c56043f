def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))

// The files of the first page: a block after `path`: is the file of that path.
def page = project.source('docs/guide/02-getting-started.md').getText('UTF-8')
def files = (page =~ /(?s)`([^`\n]+)`:\n\n```\w+\n(.*?)```/).collect { [it[1], it[2]] }.collectEntries()
def sources = files.findAll { it.key.startsWith('src/') }
assert sources.size() == 4
def script = project.gradleBlock('guide/02-getting-started.md')
def example = project.gradle(project.folder('example', sources + ['build.gradle.kts': script]))

// Gradle reads our models as Maven does: classifiers, exclusions and optional dependencies.
// Only Maven lets Spring Boot's BOM lower the version of SQLite.
def libraries = { jar -> project.libraries(jar).collect { it.replaceFirst(/(?<=sqlite-jdbc)-.+/, '') } }
assert libraries(example) == libraries(project.maven(project.folder('maven', sources + files.subMap('pom.xml'))))

// The lines for Spring Boot 4.0 keep that version.
def lines = project.gradleBlock('reference/compatibility.md')
def version = (lines =~ /spring-boot-dependencies:([\d.]+)/)[0][1]
def olderScript = script.replaceFirst(/version "[\d.]+"/, "version \"$version\"").replaceAll(/.*BOM_COORDINATES.*/, '') + lines
def older = project.gradle(project.folder('older', sources + ['build.gradle.kts': olderScript]))
assert project.libraries(older).findAll { it.startsWith('spring-boot') }.collect { it.find(/[\d.]+(?=\.jar)/) }.toSet() == [version].toSet()

[example, older].each { project.assertNoDuplicateClasses(it) }
project.run([example, older]) { nodes -> nodes*.awaitLog(' says hello') }

// The core alone, where no bill of materials aligns the versions of Netty.
def coreScript = script.replaceAll(/.*implementation\(.*springframework.*/, '').replace('barrel-p2p-spring-boot-starter-netty-quic', 'barrel-p2p-core')
def core = project.gradle(project.folder('core', project.sources('oldest-versions-core') + ['build.gradle.kts': coreScript]))
assert project.libraries(core).count { it.startsWith('netty-incubator-codec-native-quic') } == 5
assert !project.libraries(core).any { it ==~ /netty-.*-4\.1\..*|protobuf-.*|bcprov-.*/ }
project.runShop([core, core])
