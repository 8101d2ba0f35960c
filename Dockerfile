# iot-ledger for systems on which it cannot be built (doc/install.rst). `./iot-ledger test fresh` executes these steps.
FROM debian:12-slim
# With Git, the program and its results know their commit.
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates git
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/micromamba
COPY . /src
RUN /src/tools/container-toolchain.sh
RUN /src/iot-ledger install && rm -rf /src /root/.cache /var/lib/apt/lists/*
# The user that `docker run --user` names has no home folder.
ENV HOME=/tmp
WORKDIR /work
ENTRYPOINT ["iot-ledger"]
