# Builds the Java client for those who take it from this repository's address by jitpack.io.
jdk:
  - openjdk17
before_install: # torc-test-server contains the server, which needs JDK 25
  - sdk install java 25-tem
  - sdk use java 25-tem
install:
  - ./mvnw -B -ntp -f client install
