# Builds the images of ./nodewright images with only a container engine:
#
#   docker build --target operator --tag REGISTRY/operator:VERSION .
#   docker build --target agent --tag REGISTRY/agent:VERSION .

# Any Debian 13 image, such as one with your CAs and mirrors.
ARG BASE=docker.io/library/debian:13

# Other architectures are cross-built, so nothing runs under emulation.
FROM --platform=$BUILDPLATFORM $BASE AS build
ENV LANG=C.UTF-8
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
      ca-certificates maven openjdk-25-jdk-headless
WORKDIR /source
COPY . .
RUN ./nodewright build images operator agent
ARG TARGETARCH
RUN ./nodewright images --platform "linux/$TARGETARCH" --unpacked --out /images

FROM scratch AS agent
COPY --from=build /images/agent/ /
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8
USER 0:0
ENTRYPOINT ["/opt/nodewright/program/agent-launcher.sh", "/opt/java/bin/java", "@/opt/nodewright/program/java.arguments"]

FROM scratch AS operator
COPY --from=build /images/operator/ /
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8
USER 10001:10001
ENTRYPOINT ["/opt/java/bin/java", "@/opt/nodewright/program/java.arguments"]
