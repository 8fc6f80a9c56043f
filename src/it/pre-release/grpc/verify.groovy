def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))

for (version in ['3.25', '4.33']) {
    def jar = new File(basedir, "target/protobuf-${version[0]}.jar")
    assert project.libraries(jar).any { it.startsWith("protobuf-java-${version}.") }
    project.runShop([jar, jar]) { nodes ->
        nodes*.awaitLog('gRPC answers SERVING')
        nodes.each { assert it.actuator('health').status == 'UP' }
    }
}
