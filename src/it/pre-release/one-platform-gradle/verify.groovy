def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))

def petclinic = project.PETCLINIC.collect { "implementation(\"$it\")\n" }.join()
def standard = project.gradleBlock('guide/02-getting-started.md') + "dependencies {\n$petclinic}\n"
def without = standard.replaceAll(/.*io.barrel.p2p.*/, '')
def recipe = standard + project.blocks('how-to/packaging.md', 'text')[0]

project.checkOnePlatform('build.gradle.kts', without, standard, recipe, project.&gradle)
