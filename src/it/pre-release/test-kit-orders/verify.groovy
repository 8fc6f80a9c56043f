// The project test-kit passes with Maven and Gradle, and is packaged with the codec of its starter alone, wherever the kit is declared.
// src/it/released has Maven with the kit before the starter with the maintained codec.

import groovy.xml.XmlSlurper

def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))

def root = project.source('src/it/test-kit')
def sources = [:]
new File(root, 'src').traverse(type: groovy.io.FileType.FILES) { sources[root.relativePath(it)] = it.text }

def check = { File jar, String reports, String codec ->
    def suites = new File(basedir, reports).listFiles().findAll { it.name ==~ /TEST-.*\.xml/ }.collect { new XmlSlurper().parse(it) }
    assert suites.sum { it.@tests.toInteger() - it.@skipped.toInteger() } == 7
    assert project.libraries(jar).findAll { it.contains('-native-quic') }.collect { it.find(/.*-native-quic/) } == [codec] * 5
    assert project.libraries(jar).any { it.contains('incubator') } == codec.contains('incubator')
}
def maintained = 'netty-codec-native-quic'

def pom = project.blocks('guide/02-getting-started.md', 'xml')[0]
def starter = pom.find(/(?s)<dependency>\s*<groupId>io.barrel.p2p<.*?<\/dependency>/)
def kit = project.blocks('guide/12-testing.md', 'xml')[0]
def kitWithoutCore = kit.replace('</dependency>', project.blocks('guide/12-testing.md', 'xml')[1] + '</dependency>')
def tests = '<dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>'
[
    ['maven-after', starter + kit, maintained],
    ['maven-exclusion', kitWithoutCore + starter, maintained],
    ['maven-default', kit + starter.replace('-netty-quic', ''), 'netty-incubator-codec-native-quic']
].each { name, declared, codec ->
    def text = pom.replaceFirst(/(?s)<dependencies>.*<\/dependencies>/, "<dependencies>$declared$tests</dependencies>")
    check(project.maven(project.folder(name, sources + ['pom.xml': text])), "$name/target/surefire-reports", codec)
}

def script = project.gradleBlock('guide/02-getting-started.md').replaceAll(/.*spring-boot-starter-(webmvc|actuator).*/, '') + '''
dependencies {
    testImplementation("org.springframework.boot:spring-boot-starter-test")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}
tasks.test { useJUnitPlatform() }
tasks.bootJar { dependsOn(tasks.test) }
'''
def line = script.find(/.*io.barrel.p2p:.*\n/)
def kitLine = line.replace('implementation', 'testImplementation').replace('spring-boot-starter-netty-quic', 'test')
['gradle-before': kitLine + line, 'gradle-after': line + kitLine].each { name, declared ->
    def jar = project.gradle(project.folder(name, sources + ['build.gradle.kts': script.replace(line, declared)]))
    check(jar, "$name/build/test-results/test", maintained)
}

return true
