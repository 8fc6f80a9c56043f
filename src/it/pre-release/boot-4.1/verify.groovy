def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))
def missingMembers = evaluate(project.source('src/it/pre-release/shop/linkage.groovy'))
def (incubator, maintained) = ['incubator', 'maintained'].collect { new File(basedir, "target/${it}.jar") }

assert project.libraries(maintained).any { it.startsWith('spring-boot-4.1.') }
// This jar has the classes for both codecs.
assert missingMembers(maintained) == []

project.runShop([incubator, maintained]) { nodes ->
    assert nodes*.actuator('p2p')*.node*.quicCodec*.contains('incubator') == [true, false]
    assert nodes*.actuator('health')*.status == ['UP', 'UP']
    assert nodes[0].actuator('metrics').names.any { it.startsWith('barrel.p2p.') }
}
