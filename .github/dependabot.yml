version: 2
updates:
  # Dependabot follows the modules of pom.xml. The projects in src/it are not modules, so those that test a particular version keep it.
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      # Apart from the others, because the manual quotes its version: see "Update a dependency" in CONTRIBUTING.md.
      spring-boot:
        patterns: [ "org.springframework.boot:*" ]
      others:
        patterns: [ "*" ]
        exclude-patterns: [ "org.springframework.boot:*" ]
        update-types: [ minor, patch ]
    ignore:
      # Gradle gives an application at least the Spring Boot that the starter is built with, so a new line is a decision.
      - dependency-name: "org.springframework.boot:*"
        update-types: [ "version-update:semver-major", "version-update:semver-minor" ]
      # Its line follows that of Spring Boot.
      - dependency-name: "org.springframework.cloud:*"
        update-types: [ "version-update:semver-major", "version-update:semver-minor" ]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: [ "*" ]

  # deploy/Dockerfile needs no entry: its tag names only the major version of Java, and so follows the updates.
  - package-ecosystem: docker-compose
    directory: /deploy/compose
    schedule:
      interval: weekly
    groups:
      images:
        patterns: [ "*" ]
    ignore:
      # Built from this repository.
      - dependency-name: barrel-p2p-sample
