# Debian's Java for arm64 and an emulator, for Arm64IT. Both are only unpacked, so that no binfmt handler is registered.
FROM debian:13-slim
RUN apt-get update && apt-get download qemu-user && dpkg -x qemu-user_*.deb /qemu \
    && mv /qemu/usr/bin/qemu-aarch64 /usr/bin && rm -r /qemu qemu-user_*.deb
# From here on, apt sees an empty arm64 system.
RUN echo 'APT::Architecture "arm64"; APT::Architectures "arm64"; Dir::State::status "/dev/null";' >/etc/apt/apt.conf \
    && apt-get update \
    && apt-get install -y --download-only --no-install-recommends openjdk-25-jre-headless \
    && for package in /var/cache/apt/archives/*.deb; do dpkg -x "$package" /arm64 && rm "$package" || exit; done \
    && ln -sT usr/lib /arm64/lib && cp -R /arm64/etc/java-25-openjdk /etc
ENTRYPOINT ["qemu-aarch64", "-cpu", "cortex-a72", "-L", "/arm64", "/arm64/usr/lib/jvm/java-25-openjdk-arm64/bin/java"]
