# Faultline for build servers, without a JDK on them:
#
#   docker build --tag faultline .
#   docker run --rm --user "$(id -u)" --volume "$PWD:/work" faultline run three-regions
#
# The real PostgreSQL and Valkey also need --security-opt seccomp=unconfined.
# Results are in the folder out of the working folder, and the exit code is the verdict.

FROM maven:3-eclipse-temurin-25 AS build
COPY . /source
WORKDIR /source
RUN mvn --batch-mode --quiet -Pruntime -DskipTests -Dformat.phase=none -Dlint.phase=none clean verify
RUN mkdir /faultline && tar xzf scenarios/distribution/target/faultline-*-linux-*.tar.gz --strip-components=1 --directory /faultline

FROM debian:13-slim
# Maven resolves the libraries of programs. The servers are those of `service: postgres` and `service: redis`.
# Git tells which files are ignored, and so stay out of the results.
# The Docker client reads the images of the machine, if scenarios/distribution/faultline-docker mounts its socket.
RUN apt-get update && apt-get install --yes --no-install-recommends docker-cli git maven postgresql valkey-server && rm -rf /var/lib/apt/lists/*
COPY --from=build /faultline /opt/faultline
RUN ln -s /opt/faultline/faultline /usr/local/bin/faultline
WORKDIR /work
ENTRYPOINT ["faultline"]
