def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))

def petclinic = project.PETCLINIC.collect { "implementation(\"$it\")\n" }.join()
// Without the maintained codec, which the recipe adds.
def standard = project.gradleBlock('guide/02-getting-started.md').replaceFirst(/.*barrel-p2p-netty-quic.*/, '') + "dependencies {\n$petclinic}\n"
def without = standard.replaceFirst(/.*io.barrel.p2p.*/, '')
def recipe = standard + project.gradleBlock('how-to/packaging.md')

project.checkOnePlatform('build.gradle.kts', without, standard, recipe, project.&gradle)
