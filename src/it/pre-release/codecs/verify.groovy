def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))
def jars = ['default', 'added', 'alone', 'starter'].collect { new File(basedir, "target/${it}.jar") }

assert jars.collect { jar -> project.libraries(jar).count { it.startsWith('netty-incubator-codec-native-quic') } } == [5, 5, 0, 0]
assert jars.collect { jar -> project.libraries(jar).count { it.startsWith('netty-codec-native-quic') } } == [0, 5, 5, 5]
assert project.libraries(jars[3]) == project.libraries(jars[2])

project.runShop(jars) { nodes ->
    [nodes, ['netty-incubator-codec-quic 0.0.', *(['netty-codec-quic 4.2.'] * 3)]].transpose().each { node, codec ->
        node.awaitLog("Using the QUIC codec $codec")
        assert node.actuator('p2p').node.quicCodec.startsWith(codec)
        assert node.actuator('health').status == 'UP'
    }
}
