# The bench, Go and Rust on Linux, for simulating native programs on a Mac. Build it from the repository's root, for the
# processor that your machine has: tracing does not work under an emulator such as Rosetta.
FROM debian:trixie-slim
RUN apt-get update \
  && apt-get install --yes --no-install-recommends \
    build-essential ca-certificates cargo curl git golang-go openjdk-25-jdk-headless python3 \
  && rm -rf /var/lib/apt/lists/*
ENV LANG=C.UTF-8
COPY . /opt/gossip-glomers
RUN /opt/gossip-glomers/.ci/install-maven /opt/maven \
  && ln -s /opt/maven/bin/mvn /usr/local/bin/mvn
RUN make -C /opt/gossip-glomers build \
  && ln -s /opt/gossip-glomers/maelstrom-bench/target/maelstrom-bench.jar /usr/local/bin/maelstrom-bench
WORKDIR /nodes
