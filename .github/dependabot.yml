# Proposes newer versions once a week: of libraries and Maven's plugins, and of what the workflows and the action use.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven:
        patterns: ["*"]
    ignore:
      # The project is specified to use JUnit 5.
      - dependency-name: org.junit*
        update-types: [version-update:semver-major]
      # Later releases do not run on the old Maven versions that the Enforcer has to reject; see pom.xml.
      - dependency-name: org.apache.maven.plugins:maven-enforcer-plugin
      # Releases 1.65 and 1.66 crash in a test of the website, which would fail every grouped request.
      - dependency-name: com.microsoft.playwright:*
  - package-ecosystem: npm
    directory: /maelstrom-bench/web
    schedule:
      interval: weekly
    groups:
      npm:
        patterns: ["*"]
    ignore:
      # ts-blank-space limits the versions of TypeScript that it works with.
      - dependency-name: typescript
        update-types: [version-update:semver-major, version-update:semver-minor]
  - package-ecosystem: npm
    directory: /.ci/linters
    schedule:
      interval: weekly
    groups:
      linters:
        patterns: ["*"]
  - package-ecosystem: github-actions
    directories:
      - /
      - /.github/actions/*
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]
