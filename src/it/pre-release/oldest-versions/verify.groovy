def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))
def missingMembers = evaluate(project.source('src/it/pre-release/shop/linkage.groovy'))
def (incubator, maintained) = ['incubator', 'maintained'].collect { new File(basedir, "target/${it}.jar") }

project.assertOldestVersions(incubator, 'With the starter', 'maintained')
project.assertOldestVersions(maintained, 'With the starter', 'incubator')
assert missingMembers(incubator) + missingMembers(maintained) == []

project.runShop([incubator, maintained]) { nodes ->
    nodes[1].awaitLog('Using the QUIC codec netty-codec-quic')
    nodes*.awaitLog('Spring Cloud finds 2 shops')
    nodes*.awaitLog('The cache has loaded 2 times')
    nodes[0].await('a run under the lock') { nodes.any { it.log.text.contains('ShedLock has locked') } }
    nodes.each { node ->
        assert node.actuator('health').status == 'UP'
        assert node.actuator('metrics').names.any { it.startsWith('barrel.p2p.') }
    }
}
