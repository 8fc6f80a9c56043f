// Follows docs/getting-started.md to the letter in an empty folder: writes the files it shows, types the commands it shows, and sees what it
// says. Only the HTTP ports are free ones, and the cluster's directory is below the folder.

import groovy.json.JsonSlurper
import java.util.concurrent.TimeUnit

def page = new File(basedir, '../../../../docs/getting-started.md').canonicalFile.getText('UTF-8')
def folder = new File(basedir, 'empty')
assert !folder.exists() || folder.deleteDir()
assert folder.mkdirs()

// A block after `path`: is the file of that path.
def files = (page =~ /(?s)`([^`\n]+)`:\n\n```\w+\n(.*?)\n```/).collect { [it[1], it[2] + '\n'] }.collectEntries()
assert files.keySet().containsAll(['pom.xml', 'src/main/resources/application.yaml'])
assert files.size() == 4
files.each { path, text ->
    def file = new File(folder, path)
    file.parentFile.mkdirs()
    file.setText(text, 'UTF-8')
}

def ports = [8080, 8081].collectEntries { port -> [(port): new ServerSocket(0).withCloseable { it.localPort }] }
def commands = (page =~ /(?m)^\$ (.+)$/).collect { match ->
    ports.inject(match[1]) { command, port, free -> command.replace("$port", "$free") }
}
assert commands.size() == 5
def (install, build, first, second, look) = commands
// Typed by .ci/run. The build has put the same artifacts into the repository that the commands below use.
assert install.startsWith('./mvnw install ')

// Where Maven finds what is published: as for the other projects here.
def temporary = new File(folder, 'tmp')
temporary.mkdir()
def users = new File(System.getProperty('maven.repo.local') ?: "${System.getProperty('user.home')}/.m2/repository")
def settings = new File(temporary, 'settings.xml')
settings.text = new File(basedir, '../../../../src/it/settings.xml').text.replace('@localRepositoryUrl@', users.toURI().toString())
def repository = new File(basedir, '../../repository').canonicalFile
def started = []
def type = { String command, String log ->
    // exec: what is typed is the process itself, as signals from a terminal find it.
    def builder = new ProcessBuilder('bash', '-c', 'exec ' + command).directory(folder).redirectErrorStream(true)
            .redirectOutput(new File(folder, log))
    builder.environment().with {
        put('JAVA_HOME', System.getProperty('java.home'))
        put('PATH', ["${System.getProperty('java.home')}/bin", "${System.getProperty('maven.home')}/bin", get('PATH')].join(':'))
        put('MAVEN_ARGS', "-s $settings -Dmaven.repo.local=$repository".toString())
        put('JDK_JAVA_OPTIONS', "-Djava.io.tmpdir=$temporary".toString())
    }
    def process = builder.start()
    started << process
    process
}
def said = { String log, String text ->
    def deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2)
    while (!new File(folder, log).text.contains(text)) {
        assert System.nanoTime() < deadline: "$log never said: $text\n${new File(folder, log).text}"
        sleep 100
    }
}

try {
    assert type(build, 'build.txt').waitFor() == 0: new File(folder, 'build.txt').text
    type(first, 'first.txt')
    def other = type(second, 'second.txt')
    said('first.txt', ' is here')
    said('second.txt', ' is here')
    said('first.txt', ' says hello')
    said('second.txt', ' says hello')

    assert type(look, 'views.json').waitFor() == 0
    assert new JsonSlurper().parse(new File(folder, 'views.json')).active.size() == 1

    // Ends it as Ctrl-C does, which processes ignore whose shell runs in the background.
    assert ['kill', '-TERM', "${other.pid()}"].execute().waitFor() == 0
    said('first.txt', ' is gone: left')
    // It has said goodbye before it ends, and keeps its port and its data until then.
    assert other.waitFor(2, TimeUnit.MINUTES)

    type(second, 'again.txt').with {
        said('again.txt', ' says hello')
        destroyForcibly()
    }
    said('first.txt', ' is gone: failed')
} finally {
    started*.destroyForcibly()
}
