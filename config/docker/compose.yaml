# Datapunk Lake with PostGIS and Redis. In this folder:
#   echo "DATABASE_PASSWORD=$(openssl rand -hex 24)" > .env
#   docker compose up -d --build
#   docker compose logs lake     # shows the sign-in link and, on the first start, the access token
name: datapunk-lake

services:
  lake:
    build:
      context: ../..
      dockerfile: config/docker/Dockerfile
    environment:
      LAKE_DATABASE_URL: postgresql://lake:${DATABASE_PASSWORD:?set it in .env, using only letters and digits}@database:5432/lake
      LAKE_REDIS_URL: redis://redis:6379
      # The address in sign-in links and QR codes.
      LAKE_URL: ${LAKE_URL:-http://localhost:8080}
      LAKE_HEAP: ${LAKE_HEAP:-256m}
      LAKE_COMMAND: docker compose exec lake lake
      TZ: ${TZ:-UTC}
    ports:
      # Set LISTEN=0.0.0.0:8080 and LAKE_URL=https://HOST:8080 in .env to accept other devices.
      - "${LISTEN:-127.0.0.1:8080}:8080"
    volumes:
      - lake:/data
    depends_on:
      database:
        condition: service_healthy
      redis:
        condition: service_healthy
    healthcheck:
      test: [CMD, curl, -fsS, "http://127.0.0.1:8080/health/ready"]
      interval: 15s
      start_period: 5m
    user: "10001:10001"
    init: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 90s
    restart: unless-stopped

  database:
    # This image is published for amd64 only.
    image: postgis/postgis:17-3.6-alpine
    command: [postgres, -c, max_connections=200, -c, shared_buffers=512MB, -c, max_wal_size=4GB, -c, jit=off, -c, random_page_cost=1.1]
    environment:
      POSTGRES_USER: lake
      POSTGRES_DB: lake
      POSTGRES_PASSWORD: ${DATABASE_PASSWORD:?set it in .env, using only letters and digits}
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      # Over TCP, which the temporary server of the first start does not accept.
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, lake]
      interval: 5s
      start_period: 2m
    user: postgres
    shm_size: 256m
    stop_grace_period: 90s
    restart: unless-stopped

  redis:
    # Only a cache, so nothing is saved to disk.
    image: redis:8-alpine
    command: [redis-server, --save, "", --maxmemory, 256mb, --maxmemory-policy, allkeys-lru]
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 5s
    user: redis
    restart: unless-stopped

volumes:
  lake:
  database:
