version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    # These modules test the client with fixed older versions of Spring Boot.
    exclude-paths:
      - client/spring-boot-versions/**
    groups:
      compatible:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
