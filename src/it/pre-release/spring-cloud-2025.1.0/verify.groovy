def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))
def jars = ['cloud-first', 'starter-first'].collect { new File(basedir, "target/${it}.jar") }

def bouncyCastle = jars.collect { jar -> project.libraries(jar).find { it.startsWith('bcprov-') } }
assert bouncyCastle[0] == 'bcprov-jdk18on-1.81.jar' && bouncyCastle[1] != bouncyCastle[0]

project.runShop(jars) { nodes ->
    nodes.each { assert it.actuator('health').status == 'UP' }
}
