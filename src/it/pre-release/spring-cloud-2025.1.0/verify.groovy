def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))
def jars = ['cloud-first', 'starter-first'].collect { new File(basedir, "target/${it}.jar") }

def bouncyCastle = jars.collect { jar -> project.libraries(jar).find { it.startsWith('bcprov-') } }
assert bouncyCastle == ['bcprov-jdk18on-1.81.jar'] * 2

project.runShop(jars) { nodes ->
    nodes.each { assert it.actuator('health').status == 'UP' }
}
