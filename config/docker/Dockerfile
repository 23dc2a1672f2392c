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
       fi \
    && install config/docker/entrypoint.sh /opt/lake \
    && chmod -R a+rX /opt/lake

FROM debian:13-slim
# Volumes hold data of PostgreSQL 17. An image that adds a newer major version must keep version 17 and its PostGIS,
# because "lake db upgrade" needs both servers. The base image's policy-rc.d keeps packages from starting services.
RUN mkdir -p /usr/share/man/man1 \
    && export DEBIAN_FRONTEND=noninteractive \
    && apt-get update \
    && apt-get install -y --no-install-recommends postgresql-common \
    && echo 'create_main_cluster = false' >>/etc/postgresql-common/createcluster.conf \
    && apt-get install -y --no-install-recommends openjdk-25-jre-headless curl tini libnss-wrapper \
        postgresql-17 postgresql-17-postgis-3 pgbackrest redis-server \
        libvips-tools ffmpeg poppler-utils poppler-data catdoc tesseract-ocr tesseract-ocr-deu \
    && rm -rf /var/lib/apt/lists/* /etc/ssl/*/ssl-cert-snakeoil.* \
    && useradd --uid 10001 --user-group --create-home lake \
    && install -d -o lake -g lake -m 700 /data \
    && ln -s /opt/lake/entrypoint.sh /usr/local/bin/lake
COPY --from=build /opt/lake /opt/lake
USER 10001:10001
WORKDIR /data
ENV LANG=C.UTF-8 LAKE_DATA=/data LAKE_HOST=0.0.0.0 LAKE_PORT=8080
VOLUME /data
EXPOSE 8080
HEALTHCHECK --interval=15s --start-period=5m CMD ["curl", "-fsS", "http://127.0.0.1:8080/health/ready"]
ENTRYPOINT ["lake"]
CMD ["up"]
