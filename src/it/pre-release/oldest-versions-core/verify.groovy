def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))
def missingMembers = evaluate(project.source('src/it/pre-release/shop/linkage.groovy'))
def jar = new File(basedir, 'target/app.jar')

project.assertOldestVersions(jar, 'The core alone', 'maintained')
assert missingMembers(jar) == []
project.runShop([jar, jar]) { nodes -> nodes*.awaitLog('The meters are bound') }
