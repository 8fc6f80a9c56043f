def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))

def petclinic = project.PETCLINIC.collect { "implementation(\"$it\")\n" }.join()
def standard = project.gradleBlock('getting-started.md') + "dependencies {\n$petclinic}\n"
def without = standard.replaceFirst(/.*io.barrel.p2p.*/, '')
def recipe = standard + project.gradleBlock('how-to/smaller-jar.md')

project.checkOnePlatform('build.gradle.kts', without, standard, recipe, project.&gradle)
