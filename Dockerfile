# Builds the test image, which replaces DynamoDB Local's image, on any machine with a container engine:
#
#   docker build --tag evenkeel-test .
#
# The image accepts any credentials, so do not use it in production. `make dist` builds the production image.
ARG JDK_IMAGE=docker.io/library/eclipse-temurin:25-jdk
ARG JRE_IMAGE=docker.io/library/eclipse-temurin:25-jre

FROM $JDK_IMAGE AS build
# The Maven Wrapper needs curl to use a proxy.
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates curl
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/root/.m2 scripts/build-app /opt/evenkeel/program \
  && cp packaging/run packaging/rehearse /opt/evenkeel/program \
  && cp packaging/evenkeel LICENSE /opt/evenkeel \
  && cp packaging/dynamodb-local /opt/evenkeel/java \
  && chmod -R go+rX /opt/evenkeel

FROM $JRE_IMAGE
# Health checks that were written for DynamoDB Local use curl.
RUN apt-get update && apt-get install --yes --no-install-recommends curl && rm -rf /var/lib/apt/lists/*
COPY --from=build /opt/evenkeel /opt/evenkeel
# An AOT cache is valid only for the Java runtime that created it.
RUN ln -s "$JAVA_HOME" /opt/evenkeel/runtime \
  && /opt/evenkeel/program/rehearse /opt/evenkeel/runtime /opt/evenkeel/program \
  && install --directory --mode=0777 /home/dynamodblocal /home/dynamodblocal/data
# Tools that start DynamoDB Local run `java`, so our script of that name precedes the real one on PATH.
ENV PATH=/opt/evenkeel:$PATH \
  EVENKEEL_BIND=0.0.0.0 \
  EVENKEEL_ALLOW_ANONYMOUS=true \
  EVENKEEL_ALLOW_PLAINTEXT=clients \
  EVENKEEL_TEST_CONTROLS=true \
  EVENKEEL_ROOT_STATUS=400
USER 1000:0
WORKDIR /home/dynamodblocal
EXPOSE 8000
ENTRYPOINT ["java"]
CMD ["-jar", "DynamoDBLocal.jar", "-inMemory"]
