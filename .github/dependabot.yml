version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: { interval: weekly }
    groups:
      minor: { update-types: [minor, patch] }
    ignore:
      - dependency-name: "org.junit*" # the supported API is that of JUnit 5
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
  - package-ecosystem: docker
    directory: /
    schedule: { interval: monthly }
    ignore:
      - dependency-name: maven # its tag selects JDK 25
