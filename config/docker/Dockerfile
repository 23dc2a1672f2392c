# Builds from the root of a source checkout or of an unpacked release archive:
#   docker build -f config/docker/Dockerfile -t datapunk-lake .

FROM debian:13-slim AS build
WORKDIR /src
COPY . .
RUN mkdir -p /opt/lake /usr/share/man/man1 \
    && if [ -f pom.xml ]; then \
         ./lake release && tar -xzf target/release/*.tar.gz --strip-components=1 -C /opt/lake; \
       else \
         cp -R lake lake.jar lib /opt/lake; \
       fi

FROM debian:13-slim
# Backups need a pg_dump at least as new as the server. Debian 13 has version 17.
RUN mkdir -p /usr/share/man/man1 \
    && apt-get update \
    && apt-get install -y --no-install-recommends openjdk-25-jre-headless postgresql-client-17 curl \
        libvips-tools ffmpeg poppler-utils catdoc tesseract-ocr tesseract-ocr-deu \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --uid 10001 --user-group --create-home lake \
    && install -d -o lake -g lake -m 700 /data \
    && ln -s /opt/lake/lake /usr/local/bin/lake
COPY --from=build /opt/lake /opt/lake
USER 10001:10001
WORKDIR /data
ENV LANG=C.UTF-8 LAKE_DATA=/data LAKE_HOST=0.0.0.0 LAKE_PORT=8080
VOLUME /data
EXPOSE 8080
HEALTHCHECK --interval=15s --start-period=5m CMD ["curl", "-fsS", "http://127.0.0.1:8080/health/ready"]
ENTRYPOINT ["lake"]
CMD ["up"]
