openapi: 3.1.0
info:
  title: Datapunk Lake
  version: 0.1.0
  summary: The API of a personal data lake.
  description: |
    Times are ISO 8601 in UTC, positions are WGS 84 degrees, longitude first. `from` and `to` are half-open.
    Every error is a problem document of RFC 9457 with a stable `code` and a sentence that says what to do.
servers:
  - url: /
security:
  - bearer: []
tags:
  - name: lake
    description: What is in the lake.
  - name: life
    description: What the person did, worked out from all of it.
  - name: receivers
    description: Where phones, trackers and programs send. Success means committed; after 429 or 503 send again, as Retry-After says.
  - name: devices
    description: Phones and trackers that send live, their keys and their journals.
  - name: imports
    description: Importing files and undoing imports.
  - name: events
    description: Subscriptions and webhooks.
  - name: maps
    description: Street maps that the person added.
  - name: session
    description: Signing in.
  - name: operation
    description: Health, metrics and the cache.
paths:
  /health/live:
    get:
      tags: [operation]
      operationId: live
      summary: Whether the process runs.
      security: []
      responses:
        '200':
          description: It runs.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Live'}
  /health/ready:
    get:
      tags: [operation]
      operationId: ready
      summary: Whether the lake can answer questions; for load balancers.
      security: []
      responses:
        '200':
          description: It is ready.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ready'}
        '503':
          description: Something essential is down. `/api/health` says what.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ready'}
  /api/health:
    get:
      tags: [operation]
      operationId: health
      summary: Health of all parts.
      responses:
        '200':
          description: The health, also when something is down.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
        default: {$ref: '#/components/responses/Problem'}
  /api/rebuild:
    post:
      tags: [operation]
      operationId: rebuild
      summary: Compute everything again that is derived from the observations, in the background.
      responses:
        '202': {description: It has begun. Answers stay complete meanwhile.}
        default: {$ref: '#/components/responses/Problem'}
  /metrics:
    get:
      tags: [operation]
      operationId: metrics
      summary: All metrics in the text format 0.0.4 of Prometheus. Only for the owner of the lake.
      responses:
        '200':
          description: The metrics.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /api/openapi.yaml:
    get:
      tags: [operation]
      operationId: document
      summary: This document.
      responses:
        '200':
          description: This document.
          content:
            application/yaml:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /api/session:
    get:
      tags: [session]
      operationId: showSession
      summary: Who is signed in.
      responses:
        '200':
          description: The account.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Session'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [session]
      operationId: signIn
      summary: Open a session for a browser.
      description: |
        A session is a secret of its own, which a browser sends as bearer instead of the access token. It ends when
        somebody signs it out, when the access token is renewed, or after 90 days without use.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token]
              properties:
                token: {type: string, minLength: 1, maxLength: 512, description: 'The access token, or the code of a printed link, which works once.'}
      responses:
        '200':
          description: Signed in.
          content:
            application/json:
              schema:
                type: object
                required: [secret]
                properties:
                  secret: {type: string, description: The secret of the session. It is shown only here.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [session]
      operationId: signOut
      summary: End the session whose secret is sent.
      responses:
        '204':
          description: Signed out. An access token stays valid.
        default: {$ref: '#/components/responses/Problem'}
  /api/session/code:
    post:
      tags: [session]
      operationId: createCode
      summary: Make a code that signs one browser in. Only with the local key of the machine, as `./lake link` does.
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignInCode'}
        default: {$ref: '#/components/responses/Problem'}
  /api/sessions:
    get:
      tags: [session]
      operationId: listSessions
      summary: The browsers that are signed in, the last used first.
      responses:
        '200':
          description: The sessions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sessions'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [session]
      operationId: endSessions
      summary: End all sessions of the account. Every process refuses them within seconds.
      responses:
        '204':
          description: They have ended.
        default: {$ref: '#/components/responses/Problem'}
  /api/sessions/{id}:
    delete:
      tags: [session]
      operationId: endSession
      summary: End one session. Every process refuses it within seconds.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204':
          description: It has ended.
        default: {$ref: '#/components/responses/Problem'}
  /api/summary:
    get:
      tags: [lake]
      operationId: summary
      summary: Number of fixes and features, their period and extent.
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The summary.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Summary'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/tiles/{z}/{x}/{y}.mvt:
    get:
      tags: [lake]
      operationId: tile
      summary: One vector tile of the fixes.
      description: |
        Layer `cells` holds points with the integer attribute `n`, the number of fixes in the cell. From zoom 14 on a
        feature also has `t`, the time of its first fix in seconds since 1970, where known.
      parameters:
        - {name: z, in: path, required: true, description: Zoom., schema: {type: integer, minimum: 0, maximum: 16}}
        - {name: x, in: path, required: true, description: 'Column, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {name: y, in: path, required: true, description: 'Row from the north, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The tile, compressed with gzip if the client accepts that.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/vnd.mapbox-vector-tile:
              schema: {type: string, contentEncoding: binary}
        '204':
          description: The tile is empty.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/ways/{z}/{x}/{y}.mvt:
    get:
      tags: [lake]
      operationId: ways
      summary: One vector tile of the ways of a life.
      description: |
        Layer `ways` holds lines. Journeys that went the same way are one line along their middle; from zoom 13 on that
        means within about 30 metres, on smaller maps within about 5 pixels. Its attributes are

        - `n`: the number of journeys,
        - `mode`: how most of them moved: `walk`, `run`, `cycle`, `car`, `bus`, `train`, `ferry` or `plane`,
        - `hue`: the colour of the town where the line lies, or to which it leads if it is long, 0 to 9 as in
          `/api/life`,
        - `thin`: true if all fixes were minutes apart, so that the line is only roughly right; otherwise absent.

        A silence of more than a quarter of an hour draws no line. Planes are great circles between airports, up to
        zoom 10.

        Layer `days` holds squares with the attribute `days`: on how many different days the person was there. From
        zoom 13 on a square is about 45 metres wide, on smaller maps 8 pixels.

        Lines lie at the same spot whatever the period or the place; only the numbers differ.
      parameters:
        - {name: z, in: path, required: true, description: Zoom. Larger maps enlarge the tiles of zoom 14., schema: {type: integer, minimum: 0, maximum: 14}}
        - {name: x, in: path, required: true, description: 'Column, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {name: y, in: path, required: true, description: 'Row from the north, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - name: place
          in: query
          description: Id of a place, as in `/api/places`. Only journeys that began or ended there count, with all their moves.
          schema: {type: string}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The tile, compressed with gzip if the client accepts that.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/vnd.mapbox-vector-tile:
              schema: {type: string, contentEncoding: binary}
        '204':
          description: The tile is empty.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/points:
    get:
      tags: [lake]
      operationId: points
      summary: Fixes in order of time.
      parameters:
        - {$ref: '#/components/parameters/Box'}
        - {$ref: '#/components/parameters/Polygon'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: device, in: query, description: Only fixes of the device with this id from `/api/devices`., schema: {type: string, pattern: '^[0-9a-fA-F]{1,16}$'}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 50000, default: 5000}}
        - {name: after, in: query, description: The `next` of the previous page., schema: {type: string, maxLength: 256}}
        - name: as_of
          in: query
          description: A UTC day or an instant. Only what files state that were imported by then and are still here.
          schema: {type: string}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: A page of fixes.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Points'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/days:
    get:
      tags: [lake]
      operationId: days
      summary: The days on which there are fixes, in an area if one is given.
      parameters:
        - {$ref: '#/components/parameters/Box'}
        - {$ref: '#/components/parameters/Polygon'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The days, ascending.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Days'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/days/{day}:
    get:
      tags: [lake]
      operationId: day
      summary: All fixes and features of one UTC day.
      description: At most 100,000 fixes. If there are more, `fixes.next` is the `after` with which `/api/points` goes on.
      parameters:
        - {name: day, in: path, required: true, schema: {type: string, format: date}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The day.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Day'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/nearest:
    get:
      tags: [lake]
      operationId: nearest
      summary: The fixes nearest to a position, nearest first.
      parameters:
        - {name: lon, in: query, required: true, schema: {type: number, minimum: -180, maximum: 180}}
        - {name: lat, in: query, required: true, schema: {type: number, minimum: -90, maximum: 90}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 10}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Fixes with their distance in metres.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rows'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shapes:
    get:
      tags: [lake]
      operationId: shapes
      summary: Items (stays, paths, places, notes, visits to web pages …) in order of time, those without time last.
      parameters:
        - {$ref: '#/components/parameters/Box'}
        - {$ref: '#/components/parameters/Polygon'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: kind, in: query, description: Only this kind., schema: {$ref: '#/components/schemas/Kind'}}
        - {name: order, in: query, description: Which come first., schema: {type: string, enum: [oldest, newest], default: oldest}}
        - {name: after, in: query, description: The `next` of the page before., schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 10000, default: 1000}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: A GeoJSON feature collection.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FeatureCollection'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/entries:
    get:
      tags: [lake]
      operationId: entries
      summary: What the person read, wrote, saw and did (mails, photos, notes, workouts, nights …), each told once.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: zone, in: query, description: Time zone of appointments without one., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Entries that overlap the period of at most 32 days, the earliest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Entries'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/entries/{id}:
    get:
      tags: [lake]
      operationId: entry
      summary: All that sources state of one entry, and the files in which they state it.
      parameters:
        - {name: id, in: path, required: true, description: As `/api/entries` gives it., schema: {type: string}}
        - {name: zone, in: query, description: The one for which it was given., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The entry with its statements, the most telling first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Entry'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/stays:
    get:
      tags: [life]
      operationId: stays
      summary: Where the person stayed, worked out from the fixes of the device they carried and from what sources state.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Stays that overlap the period, the earliest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stays'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/moves:
    get:
      tags: [life]
      operationId: moves
      summary: How the person moved from one stay to the next.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Moves that overlap the period, the earliest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Moves'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/diary:
    get:
      tags: [life]
      operationId: diary
      summary: Local days with their stays and moves. A day begins at midnight where the person was.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Days on which something is known, the earliest first. From and to are dates.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Diary'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/nights:
    get:
      tags: [life]
      operationId: nights
      summary: The town of each night, in which the person spent most of the time from midnight to six.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Nights by the day that begins with them, the earliest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Nights'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/trips:
    get:
      tags: [life]
      operationId: trips
      summary: Nights away from home that follow each other, with the towns in order.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Trips that overlap the period, the earliest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Trips'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/life:
    get:
      tags: [life]
      operationId: life
      summary: A whole life at one look.
      description: The town of each night, homes, trips, countries and years. It is what the first page of the lake shows.
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The life.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Overview'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/years:
    get:
      tags: [life]
      operationId: years
      summary: Distances, trips and countries of each year. A country counts from half an hour on, but not to change planes.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Years that the period touches, the earliest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Years'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/places:
    get:
      tags: [life]
      operationId: places
      summary: Places with a stay.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Places with a stay around the period, those with most time first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Places'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/places/{id}:
    get:
      tags: [life]
      operationId: place
      summary: A place with all its visits.
      parameters:
        - {name: id, in: path, required: true, description: From /api/places., schema: {type: string}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The place. Without one, 404.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PlaceVisits'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/unnamed:
    get:
      tags: [life]
      operationId: unnamed
      summary: The ten most visited places without a name. Send their names as corrections in one request.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The most visited ones first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Unnamed'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/statements:
    get:
      tags: [life]
      operationId: statements
      summary: What sources state about stays and moves themselves, whether it is shown, and why.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Statements that overlap the period, the earliest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Statements'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/rules:
    get:
      tags: [life]
      operationId: rules
      summary: The rules that decide what becomes of what sources state.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The rules, in the order in which they are tried.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rules'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/carried:
    get:
      tags: [life]
      operationId: carried
      summary: Which device the person had with them, by period.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Periods of days, the earliest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Carried'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/corrections:
    get:
      tags: [life]
      operationId: corrections
      summary: What the person says about their own life, the latest first.
      parameters:
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Corrections that were not taken back.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Corrections'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [life]
      operationId: correct
      summary: Correct one's own life. All answers show it at once, and it stays whatever is imported or undone later.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [corrections]
              properties:
                corrections: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/Correction'}}
            example: {"corrections": [{"kind": "name-place", "lon": 12.4921, "lat": 55.6867, "name": "Grandma"}]}
      responses:
        '201':
          description: They are stored and shown, all or none.
          content:
            application/json:
              schema:
                type: object
                required: [ids]
                properties:
                  ids: {type: array, items: {type: string, format: uuid}}
                  deleted:
                    type: object
                    description: What a deletion removed.
                    required: [observations, originals]
                    properties:
                      observations: {type: integer, description: Number of statements that are gone.}
                      originals: {type: array, description: Names of uploaded files that are gone too., items: {type: string}}
              example: {"ids": ["92db5ab5-4ea0-2043-a91b-fc9239feae8e"]}
        default: {$ref: '#/components/responses/Problem'}
  /api/corrections/{id}:
    delete:
      tags: [life]
      operationId: takeBack
      summary: Take a correction back.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204': {description: It has no effect any more.}
        default: {$ref: '#/components/responses/Problem'}
  /api/entry-days:
    get:
      tags: [lake]
      operationId: entryDays
      summary: On which days there are entries.
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The UTC days, the latest first. An entry counts for each source that states it.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [days]
                properties:
                  days:
                    type: array
                    items:
                      type: object
                      required: [day, count]
                      properties:
                        day: {type: string, format: date}
                        count: {type: integer}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/histogram:
    get:
      tags: [lake]
      operationId: histogram
      summary: Number of fixes per month or day.
      parameters:
        - {name: by, in: query, schema: {type: string, enum: [month, day], default: month}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The months or days, ascending, without empty ones.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Histogram'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/devices:
    get:
      tags: [lake]
      operationId: devices
      summary: All devices.
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The devices.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Devices'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/sources:
    get:
      tags: [lake]
      operationId: sources
      summary: How many fixes each source stated, and from when to when.
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The sources by name.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sources'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/series:
    get:
      tags: [lake]
      operationId: series
      summary: Measurements of one kind by source, summed up, or as they are for up to 31 days.
      parameters:
        - {name: kind, in: query, required: true, schema: {type: string, enum: [heart_rate, resting_heart_rate, heart_rate_variability, cadence, steps, distance, floors, active_energy, resting_energy, total_energy, speed, altitude, power, weight, height, body_fat, body_temperature, blood_oxygen, systolic_pressure, diastolic_pressure, blood_glucose, respiration, battery, temperature]}}
        - {name: by, in: query, description: 'Over how long they are summed up; `none` gives every measurement.', schema: {type: string, enum: [none, minute, quarter, hour, day], default: day}}
        - {name: zone, in: query, description: Time zone of hours and days., schema: {type: string, default: UTC, example: Europe/Berlin}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The measurements.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Series'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports:
    get:
      tags: [imports]
      operationId: listImports
      summary: All imports, newest first.
      responses:
        '200':
          description: The ledgers.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Imports'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [imports]
      operationId: startImport
      summary: Import uploaded files, or files of the lake's own machine.
      description: |
        Uploaded files are verified first: `upload-damaged` (422) when the SHA-256 differs, `upload-incomplete` (409)
        when `bytes` is given and fewer have arrived. `paths` are taken only with the local key of the machine
        (`local-key-needed`, 403).
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HandedIn'}
      responses:
        '202':
          description: The import is queued; watch it at its address or over the WebSocket.
          headers:
            Location: {description: Address of the import., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/sample:
    post:
      tags: [imports]
      operationId: startSample
      summary: Import eleven years of a made-up person.
      responses:
        '202':
          description: The import is queued.
          headers:
            Location: {description: Address of the import., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/rereadable:
    get:
      tags: [imports]
      operationId: rereadable
      summary: The imports with files that the readers of this version may understand better.
      responses:
        '200':
          description: These imports.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rereadable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    get:
      tags: [imports]
      operationId: showImport
      summary: The ledger of one import.
      responses:
        '200':
          description: The ledger.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ledger'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [imports]
      operationId: undoImport
      summary: Undo an import; removes exactly the observations that no other file supports.
      responses:
        '200':
          description: What was removed.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Undone'}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}/cancel:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    post:
      tags: [imports]
      operationId: cancelImport
      summary: Cancel a running import in any process; what was committed is kept.
      responses:
        '204':
          description: Cancelled. If another process runs the import, it stops within a few seconds.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}/pause:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    post:
      tags: [imports]
      operationId: pauseImport
      summary: Let an import rest until somebody resumes it, also after a restart.
      responses:
        '204':
          description: Paused. If another process runs the import, it stops within a few seconds.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}/resume:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    post:
      tags: [imports]
      operationId: resumeImport
      summary: Let a paused import go on where it stopped.
      responses:
        '204':
          description: It goes on within a few seconds.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}/kinds/{kind}:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
      - {$ref: '#/components/parameters/Kind'}
    delete:
      tags: [imports]
      operationId: removeKindOfImport
      summary: Remove what one import says of a kind, without the rest.
      description: |
        What other imports say too stays. `POST /api/imports/{id}/reread?with=…` brings it back, as long as the lake
        knows where the files are. `import-running` (409) while the import has not ended.
      responses:
        '200':
          description: What was removed.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KindsRemoved'}
        default: {$ref: '#/components/responses/Problem'}
  /in:
    get:
      tags: [receivers]
      operationId: getMessage
      summary: Receive a message of any protocol, which is known by its content.
      security: [{deviceKey: []}]
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [receivers]
      operationId: postMessage
      summary: Receive a message of any protocol, which is known by its content.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [receivers]
      operationId: putMessage
      summary: Receive a message of any protocol, which is known by its content.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /in/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [receivers]
      operationId: getMessageWithKey
      summary: The same as /in. Any path may follow the key.
      security: []
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [receivers]
      operationId: postMessageWithKey
      summary: The same as /in. Any path may follow the key.
      security: []
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [receivers]
      operationId: putMessageWithKey
      summary: The same as /in. Any path may follow the key.
      security: []
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/owntracks/points:
    post:
      tags: [receivers]
      operationId: postDawarichOwnTracks
      summary: Dawarich's address for OwnTracks.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/overland/batches:
    post:
      tags: [receivers]
      operationId: postDawarichOverland
      summary: Dawarich's address for Overland.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '201': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/traccar/points:
    post:
      tags: [receivers]
      operationId: postDawarichTraccar
      summary: Dawarich's address for Traccar Client.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/points:
    post:
      tags: [receivers]
      operationId: postDawarichPoints
      summary: Dawarich's address for its own apps.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /pub:
    post:
      tags: [receivers]
      operationId: postRecorder
      summary: The address of the OwnTracks Recorder.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/webhook/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    post:
      tags: [receivers]
      operationId: postHomeAssistant
      summary: Home Assistant's address for webhooks.
      security: []
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /logGet/{key}/{device}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
      - {name: device, in: path, required: true, schema: {type: string}}
    get:
      tags: [receivers]
      operationId: getPhoneTrackPoint
      summary: PhoneTrack's address for a point in the query.
      security: []
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /logPost/{key}/{device}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
      - {name: device, in: path, required: true, schema: {type: string}}
    post:
      tags: [receivers]
      operationId: postPhoneTrackPoint
      summary: PhoneTrack's address for a point in the body.
      security: []
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /logPostMultiple/{key}/{device}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
      - {name: device, in: path, required: true, schema: {type: string}}
    post:
      tags: [receivers]
      operationId: postPhoneTrackPoints
      summary: PhoneTrack's address for many points.
      security: []
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /log/{app}/{key}/{device}:
    parameters:
      - {name: app, in: path, required: true, schema: {type: string}}
      - {name: key, in: path, required: true, schema: {type: string}}
      - {name: device, in: path, required: true, schema: {type: string}}
    get:
      tags: [receivers]
      operationId: getPhoneTrackApp
      summary: PhoneTrack's addresses for other apps.
      security: []
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [receivers]
      operationId: postPhoneTrackApp
      summary: PhoneTrack's addresses for other apps.
      security: []
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/health:
    get:
      tags: [receivers]
      operationId: dawarichHealth
      summary: What the apps of Dawarich ask before they send.
      security: []
      responses:
        '200':
          description: The header `X-Dawarich-Response` tells whether the request had a valid key.
        default: {$ref: '#/components/responses/Problem'}
  /api/observations:
    post:
      tags: [receivers]
      operationId: pushObservations
      summary: Keep positions and measures, with a verdict for each.
      description: At most 10,000 records and 8 MB (413), as they are or packed with gzip or zstd.
      security: [{deviceKey: []}, {bearer: []}]
      parameters:
        - name: Idempotency-Key
          in: header
          description: Within a day the same request is not counted again; another body is `idempotency-key-reused` (422).
          schema: {type: string, minLength: 1, maxLength: 255}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, maxItems: 10000, items: {$ref: '#/components/schemas/PushedRecord'}}
          application/x-ndjson:
            schema: {$ref: '#/components/schemas/PushedRecord'}
      responses:
        '200':
          description: All is committed; rejected records are in quarantine.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Verdicts'}
        default: {$ref: '#/components/responses/Problem'}
  /api/live/mappings/preview:
    post:
      tags: [devices]
      operationId: previewMapping
      summary: What a mapping makes of an example. Without a mapping, one is suggested.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [example]
              properties:
                example: {type: string, maxLength: 100000}
                mapping: {type: object, additionalProperties: {type: string}}
      responses:
        '200':
          description: Its values, and what its first 20 records become. Nothing is kept.
          content:
            application/json:
              schema:
                type: object
                properties:
                  fields: {type: array, items: {type: object, properties: {pointer: {type: string}, value: {type: string}}}}
                  mapping: {type: object, additionalProperties: {type: string}}
                  records: {type: array, items: {$ref: '#/components/schemas/PushedRecord'}}
                  rejects:
                    type: array
                    items: {type: object, properties: {index: {type: integer}, reason: {type: string}, field: {type: string}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/live/devices:
    get:
      tags: [devices]
      operationId: liveDevices
      summary: The devices that send live, oldest first.
      responses:
        '200':
          description: The last that is known of each.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LiveDevices'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [devices]
      operationId: addDevice
      summary: Add a device.
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDevice'}
      responses:
        '201':
          description: The key is in no later answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeviceWithKey'}
        default: {$ref: '#/components/responses/Problem'}
  /api/live/devices/{id}:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
    get:
      tags: [devices]
      operationId: liveDevice
      summary: One device.
      responses:
        '200':
          description: The last that is known of it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LiveDevice'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      tags: [devices]
      operationId: changeDevice
      summary: Change what is named; the rest stays.
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeviceProfile'}
      responses:
        '200':
          description: The device as it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LiveDevice'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [devices]
      operationId: removeDevice
      summary: Remove a device, its key and the devices that send through it.
      parameters:
        - {name: forget, in: query, description: Whether all that it has sent goes too., schema: {type: boolean, default: false}}
      responses:
        '200':
          description: It is gone.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Forgotten'}
        default: {$ref: '#/components/responses/Problem'}
  /api/live/devices/{id}/key:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
    post:
      tags: [devices]
      operationId: replaceKey
      summary: Give a device a new key. The old one stops working.
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewKey'}
      responses:
        '201':
          description: The key is in no later answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeviceWithKey'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [devices]
      operationId: revokeKey
      summary: Revoke the key of a device. What it has sent stays.
      responses:
        '200':
          description: The device as it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LiveDevice'}
        default: {$ref: '#/components/responses/Problem'}
  /api/live/devices/{id}/journals:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
    get:
      tags: [devices]
      operationId: journals
      summary: The balance of what a device sent on each day, newest first.
      parameters:
        - {name: before, in: query, schema: {type: string, format: date}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200':
          description: All that was acknowledged so far.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Journals'}
        default: {$ref: '#/components/responses/Problem'}
  /api/live/devices/{id}/journals/{day}:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
      - {name: day, in: path, required: true, schema: {type: string, format: date}}
    delete:
      tags: [devices]
      operationId: forgetJournal
      summary: Forget what a device sent on one day.
      responses:
        '200':
          description: What it also sent on another day stays.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Forgotten'}
        default: {$ref: '#/components/responses/Problem'}
  /api/live/devices/{id}/journals/{day}/rejects:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
      - {name: day, in: path, required: true, schema: {type: string, format: date}}
    get:
      tags: [devices]
      operationId: journalRejects
      summary: The rejected records of a journal, newest first.
      parameters:
        - {name: offset, in: query, schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200':
          description: One page of them.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JournalRejects'}
        default: {$ref: '#/components/responses/Problem'}
  /api/live/devices/{id}/reread:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
    post:
      tags: [devices]
      operationId: rereadMessages
      summary: Read the rejected messages of a device again, with its present settings.
      responses:
        '200':
          description: They are read.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Recovered'}
        default: {$ref: '#/components/responses/Problem'}
  /setup/{key}/lake.properties:
    get:
      tags: [devices]
      operationId: gpsLoggerProfile
      summary: A profile that makes GPSLogger send with this key. It does not tell whether a device has the key.
      security: []
      parameters:
        - {name: key, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: Java properties.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /api/folders:
    get:
      tags: [imports]
      operationId: listFolders
      summary: The folders whose new files are imported by themselves.
      responses:
        '200': {$ref: '#/components/responses/Folders'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [imports]
      operationId: watchFolder
      summary: Watch a folder of the lake's own machine from now on.
      description: |
        What is in it already is not imported. Needs the local key of the machine (`local-key-needed`, 403), as all paths.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HandedIn'}
      responses:
        '200': {$ref: '#/components/responses/Folders'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [imports]
      operationId: leaveFolder
      summary: Watch a folder no more. What came from it stays.
      parameters:
        - {name: path, in: query, required: true, description: As it is listed., schema: {type: string}}
      responses:
        '200': {$ref: '#/components/responses/Folders'}
        default: {$ref: '#/components/responses/Problem'}
  /api/events:
    get:
      tags: [events]
      operationId: subscribe
      summary: Positions, ended imports and changed days as they happen, as Server-Sent Events or on a WebSocket.
      description: |
        `hello` comes first, and `heartbeat` every 15 seconds. Every message has an id after which one can resume. `gap` says
        that the log does not have the id that was asked for. `device` and `bbox` narrow the positions only.
      parameters:
        - name: type
          in: query
          description: Some of position, import and days, with commas. Without it all, or position if a device or box is named.
          schema: {type: string}
        - {name: device, in: query, description: 'Ids of live devices, with commas.', schema: {type: string}}
        - $ref: '#/components/parameters/Box'
        - {name: after, in: query, description: The last id that is known; 0 for all that is kept., schema: {type: integer, minimum: 0}}
        - {name: Last-Event-ID, in: header, description: Takes the place of `after`., schema: {type: integer, minimum: 0}}
      responses:
        '101':
          description: The connection is a WebSocket now, with one `Event` in each text frame.
        '200':
          description: A stream without end; each `data` is one event.
          content:
            text/event-stream:
              schema: {$ref: '#/components/schemas/Event'}
        default: {$ref: '#/components/responses/Problem'}
  /api/webhooks:
    get:
      tags: [events]
      operationId: listWebhooks
      summary: The addresses to which events are posted, and how that goes.
      responses:
        '200':
          description: Oldest first.
          content:
            application/json:
              schema:
                type: object
                required: [webhooks]
                properties:
                  webhooks: {type: array, items: {$ref: '#/components/schemas/Webhook'}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [events]
      operationId: addWebhook
      summary: Post events to an address from now on, signed as Standard Webhooks, in order and at least once.
      description: The filters are those of `/api/events`. Only the owner may name a private address (`address-forbidden`, 403).
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url]
              additionalProperties: false
              properties:
                url: {type: string, description: A user and password in it are sent as Basic authorization.}
                type: {type: array, items: {type: string, enum: [position, import, days]}}
                device: {type: array, items: {type: string}}
                bbox: {type: array, items: {type: number}, description: 'West, south, east, north.'}
      responses:
        '201':
          description: The only answer that has the secret.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
        default: {$ref: '#/components/responses/Problem'}
  /api/webhooks/{id}:
    delete:
      tags: [events]
      operationId: removeWebhook
      summary: Post nothing more to an address.
      parameters:
        - {name: id, in: path, required: true, description: As it is listed., schema: {type: string, format: uuid}}
      responses:
        '204':
          description: It is gone.
        default: {$ref: '#/components/responses/Problem'}
  /api/webhooks/{id}/test:
    post:
      tags: [events]
      operationId: testWebhook
      summary: Post a signed test now. If it arrives, what waits follows at once.
      parameters:
        - {name: id, in: path, required: true, description: As it is listed., schema: {type: string, format: uuid}}
      responses:
        '200':
          description: How it went is in `last`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
        default: {$ref: '#/components/responses/Problem'}
  /api/kinds:
    get:
      tags: [imports]
      operationId: listKinds
      summary: The words for kinds of data that can be left out of an import, and what belongs to each.
      responses:
        '200':
          description: The same for everybody.
          content:
            application/json:
              schema:
                type: object
                required: [kinds]
                properties:
                  kinds:
                    type: array
                    items:
                      type: object
                      required: [name, observations]
                      properties:
                        name: {$ref: '#/components/schemas/DataKind'}
                        observations: {type: array, items: {type: string}, description: Kinds of observations.}
        default: {$ref: '#/components/responses/Problem'}
  /api/kinds/{kind}:
    parameters:
      - {$ref: '#/components/parameters/Kind'}
    delete:
      tags: [imports]
      operationId: removeKind
      summary: Remove what all imports say of a kind.
      responses:
        '200':
          description: What was removed.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KindsRemoved'}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}/reread:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    post:
      tags: [imports]
      operationId: reread
      summary: Read the files of an import again, from their originals.
      description: |
        A new import reads them with the readers of today, and takes the place of the earlier one when it has ended.
        `originals-missing` (409) when the lake does not know any more where the files are.
      parameters:
        - name: acceptFewer
          in: query
          description: Whether a reading may take the place of an earlier one that states more.
          schema: {type: boolean, default: false}
        - name: with
          in: query
          description: Kinds that were left out or removed and are to be read now, separated by commas.
          schema: {type: string}
      responses:
        '202':
          description: The import is queued.
          headers:
            Location: {description: Address of the new import., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}/rejects:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    get:
      tags: [imports]
      operationId: rejects
      summary: The quarantined records of an import.
      parameters:
        - {name: path, in: query, description: Only of this file., schema: {type: string}}
        - {name: offset, in: query, schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200':
          description: A page of rejects.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rejects'}
        default: {$ref: '#/components/responses/Problem'}
  /api/cache:
    get:
      tags: [operation]
      operationId: showCache
      summary: Status of the cache; only for the owner of the lake.
      responses:
        '200':
          description: Verdict, regions, warmer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cache'}
        default: {$ref: '#/components/responses/Problem'}
  /api/cache/regions/{name}:
    parameters:
      - {name: name, in: path, required: true, description: 'Name of a region, such as tiles or queries.', schema: {type: string}}
    patch:
      tags: [operation]
      operationId: configureRegion
      summary: Change a region until the next start; cached answers are kept as far as the new size allows.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RegionChange'}
      responses:
        '200':
          description: The region as it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CacheRegion'}
        default: {$ref: '#/components/responses/Problem'}
  /api/cache/warmer:
    patch:
      tags: [operation]
      operationId: switchWarmer
      summary: Switch prefetching on or off until the next start.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: ['on']
              properties:
                'on': {type: boolean}
      responses:
        '200':
          description: The warmer as it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CacheWarmer'}
        default: {$ref: '#/components/responses/Problem'}
  /api/cache/why:
    get:
      tags: [operation]
      operationId: explainCached
      summary: Why the answer to a question is cached, or is not.
      parameters:
        - name: path
          in: query
          required: true
          description: Address of the question in this API, such as `/api/tiles/5/16/10.mvt` or `/api/days/2024-05-01`.
          schema: {type: string}
      responses:
        '200':
          description: The explanation, and the events of the answer, newest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CacheWhy'}
        default: {$ref: '#/components/responses/Problem'}
  /api/uploads:
    post:
      tags: [imports]
      operationId: beginUpload
      summary: Begin to upload a file.
      description: |
        The lake computes the SHA-256 of the file while its bytes arrive. An upload that nobody continues for 7 days is
        deleted. `upload-too-large` (413) and `disk-full` (507) before any byte is sent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BeginUpload'}
      responses:
        '201':
          description: The upload has begun.
          headers:
            Location: {schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /api/uploads/{id}:
    parameters:
      - name: id
        in: path
        required: true
        description: |
          The id from `POST /api/uploads`. Or, for the owner of the lake, the SHA-256 of the whole file in hex, which needs
          no beginning; then the lake checks the bytes against it.
        schema: {type: string, pattern: '^([0-9a-fA-F]{64}|[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})$'}
    head:
      tags: [imports]
      operationId: uploadOffset
      summary: Number of bytes of a file that have arrived.
      responses:
        '200':
          description: The offset to continue from; 0 for an unknown SHA-256. An unknown id gives 404.
          headers:
            Upload-Offset: {$ref: '#/components/headers/UploadOffset'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      tags: [imports]
      operationId: upload
      summary: Append bytes to a file.
      description: |
        `upload-offset` (409) when the offset is wrong, with the right one in `Upload-Offset`; `upload-busy`
        (409) while another request sends the same file, which ends when it sends nothing for some seconds;
        `length-missing` (411) without a `Content-Length`; `upload-too-large` (413); `upload-size` (422) when there are
        more bytes than announced; `disk-full` (507), after which the rest can be sent once there is free space.
      parameters:
        - {name: offset, in: query, required: true, description: Number of bytes sent before., schema: {type: integer, minimum: 0}}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, contentEncoding: binary}
      responses:
        '204':
          description: The bytes are on disk.
          headers:
            Upload-Offset: {$ref: '#/components/headers/UploadOffset'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [imports]
      operationId: deleteUpload
      summary: Delete an upload that has not become an import.
      responses:
        '204':
          description: Nothing of it is left.
        default: {$ref: '#/components/responses/Problem'}
  /api/maps:
    get:
      tags: [maps]
      operationId: streetMaps
      summary: The street maps in the folder `maps` of the data folder, and the tile server if one is set.
      responses:
        '200':
          description: All files there that end with `.pmtiles`, also those that cannot be shown.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StreetMaps'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [maps]
      operationId: addStreetMap
      summary: Add an uploaded file as a street map.
      description: |
        The file moves from the uploads into the folder, in one step. If there is a map with its name, one of the same area
        is replaced, and one of another area stays and the new one gets a number. `map-unusable` (422) says why a file
        cannot be shown; it stays an upload. Only for the owner.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AddStreetMap'}
      responses:
        '201':
          description: The map as it is listed from now on.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StreetMap'}
        default: {$ref: '#/components/responses/Problem'}
  /api/maps/{name}:
    parameters:
      - {name: name, in: path, required: true, description: Name of the file as listed., schema: {type: string}}
    get:
      tags: [maps]
      operationId: streetMap
      summary: The file of a street map, or a part of it.
      parameters:
        - {name: Range, in: header, description: 'One part, such as `bytes=0-16383`.', schema: {type: string}}
      responses:
        '200':
          description: The whole file.
          headers: {ETag: {$ref: '#/components/headers/ETag'}}
          content:
            application/vnd.pmtiles:
              schema: {type: string, contentEncoding: binary}
        '206':
          description: The part. `range-outside` (416) if the file ends before it.
          headers: {ETag: {$ref: '#/components/headers/ETag'}}
          content:
            application/vnd.pmtiles:
              schema: {type: string, contentEncoding: binary}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [maps]
      operationId: deleteStreetMap
      summary: Delete a street map. Only for the owner.
      responses:
        '204':
          description: The file is gone.
        default: {$ref: '#/components/responses/Problem'}
  /api/tile-server:
    put:
      tags: [maps]
      operationId: setTileServer
      summary: Set a tile server, in the place of the one before.
      description: |
        The lake gets the tile of the whole world from it first. `tile-server-failed` (502) says what went wrong, and then
        nothing changes. That server sees which tiles are looked at. Only for the owner.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SetTileServer'}
      responses:
        '200':
          description: The tile server is set.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TileServer'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [maps]
      operationId: removeTileServer
      summary: Forget the tile server. Only for the owner.
      responses:
        '204':
          description: The lake asks no server any more.
        default: {$ref: '#/components/responses/Problem'}
  /api/tile-server/{z}/{x}/{y}:
    get:
      tags: [maps]
      operationId: tileOfServer
      summary: A tile of the tile server.
      description: |
        The lake gets it, so the tile server learns nothing about the browser. `tile-missing` (404) where it has none.
      parameters:
        - {name: z, in: path, required: true, description: Zoom., schema: {type: integer, minimum: 0, maximum: 24}}
        - {name: x, in: path, required: true, description: 'Column, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {name: y, in: path, required: true, description: 'Row from the north, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - name: v
          in: query
          description: Any text. Browsers keep tiles for a day; another text makes them ask again.
          schema: {type: string}
      responses:
        '200':
          description: The tile, of the type that the address of the server names.
          content:
            application/vnd.mapbox-vector-tile:
              schema: {type: string, contentEncoding: binary}
            image/*:
              schema: {type: string, contentEncoding: binary}
        default: {$ref: '#/components/responses/Problem'}
  /ws:
    get:
      tags: [imports]
      operationId: watch
      summary: WebSocket of progress and changes, JSON text frames.
      description: |
        The server sends `Hello` at once, then `ProgressFrame`, `FinishedFrame` and `ChangedFrame`. Progress is left out
        when the client reads too slowly; the end of an import never is. The client may send `{"type":"ping"}` and gets
        `{"type":"pong"}`. Browsers cannot set a header here; they offer the subprotocols `lake` and
        `lake.secret.SECRET`, with the secret of their session. The socket closes when the session ends. The newest
        position of each device comes as an `Event`.
      responses:
        '101':
          description: The connection is a WebSocket now.
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    deviceKey:
      type: http
      scheme: bearer
      description: |
        The key of a device, which may only send. Also as password of Basic, in the header `X-API-Key` or
        `X-API-Token`, or as `api_key` or `token` in the query or a form.
    bearer:
      type: http
      scheme: bearer
      description: The access token printed at the first start, or the secret of a session.
  parameters:
    After:
      name: after
      in: query
      description: The `next` of the page before.
      schema: {type: string}
    Format:
      name: format
      in: query
      description: How the answer is written. The others have the same elements, but no `next`.
      schema: {type: string, enum: [json, csv, geojson, gpx, kml], default: json}
    Limit:
      name: limit
      in: query
      schema: {type: integer, minimum: 1, maximum: 10000, default: 1000}
    From:
      name: from
      in: query
      description: First moment, a UTC day or an instant.
      schema: {type: string}
      example: '2020-01-02'
    To:
      name: to
      in: query
      description: First moment after the period, a UTC day or an instant.
      schema: {type: string}
      example: '2020-01-02T03:04:05Z'
    Box:
      name: bbox
      in: query
      description: >-
        west,south,east,north. To cross the antimeridian, either give a west greater than the east (179,-18,-179,-15) or
        let the longitude go on beyond 180 (179,-18,181,-15). Not with `polygon`.
      schema: {type: string}
      example: 13.0,52.3,13.8,52.7
    Polygon:
      name: polygon
      in: query
      description: >-
        lon,lat,lon,lat,… of 3 to 1000 corners, closed automatically, not crossing itself. To cross the antimeridian, let
        the longitudes go on beyond 180 (179,-18,181,-18,181,-15), or below -180; up to ±360 is possible. It need not be
        cut in two as in RFC 7946, section 3.1.9. An edge from 179 to -179 is the long way around the earth. Not with
        `bbox`.
      schema: {type: string}
      example: 13.0,52.3,13.8,52.3,13.4,52.7
    Kind:
      name: kind
      in: path
      required: true
      schema: {$ref: '#/components/schemas/DataKind'}
    DeviceId: {name: id, in: path, required: true, schema: {type: string}}
    ImportId:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: The `ETag` of the answer that the client has.
      schema: {type: string}
    LakeGeneration:
      name: Lake-Generation
      in: header
      description: |
        The `Lake-Generation` of an earlier answer, from any process. The answer to this request shows nothing
        older, so that a client always reads its own writes.
      schema: {type: integer, minimum: 0}
  headers:
    LakeGeneration:
      description: Generation of the lake that the answer shows; it grows with every commit.
      schema: {type: integer}
    LakeStaleSince:
      description: |
        Set while the database is away: the answer was correct at this time, later changes are unknown. Cached answers
        are given for half a minute, then `database-away` (503).
      schema: {type: string, format: date-time}
    ETag:
      description: Changes whenever the account's lake does.
      schema: {type: string}
    UploadOffset:
      description: Bytes of the file that are on disk.
      schema: {type: integer, minimum: 0}
  responses:
    Kept:
      description: The message is committed. The body is what its app expects.
      headers:
        Lake-Rejected:
          description: How many records went to quarantine and why the first did, if any, as `2; first=time-missing`.
          schema: {type: string}
    Folders:
      description: All watched folders.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Folders'}
    Problem:
      description: Why the request failed and what to do.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    NotModified:
      headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
      description: The answer that the client has is still correct.
  schemas:
    PushedRecord:
      type: object
      required: [time]
      properties:
        kind: {type: string, default: position, description: 'Or a measured kind such as `heart_rate`, or `measure` with a name.'}
        time: {type: [string, number], description: 'ISO 8601, or seconds or milliseconds since 1970.'}
        end: {type: [string, number], description: End of the interval of a measure.}
        device: {type: string}
        lat: {type: number}
        lon: {type: number}
        accuracy: {type: number, description: Metres.}
        verticalAccuracy: {type: number, description: Metres.}
        altitude: {type: number, description: Metres.}
        speed: {type: number, description: Metres per second.}
        course: {type: number, description: Degrees from north.}
        battery: {type: number, description: Percent.}
        method: {type: string}
        attributes: {type: object}
        value: {type: number}
        unit: {type: string}
        name: {type: string}
    Verdicts:
      type: object
      required: [kept, rejected, replayed, verdicts]
      properties:
        kept: {type: integer, description: 'Records that are in the lake now, new or not.'}
        rejected: {type: integer}
        replayed: {type: boolean}
        verdicts:
          type: array
          description: One for each record, in their order.
          items:
            type: object
            required: [status]
            properties:
              status: {type: string, enum: [kept, rejected]}
              index: {type: integer}
              reason: {type: string}
              field: {type: string}
    Event:
      type: object
      description: The type says which fields it has. What is not known is left out.
      required: [type, id]
      properties:
        type: {type: string, enum: [position, import, days, hello, heartbeat, gap]}
        id: {type: integer, description: Grows in the order of commits.}
        device: {type: string}
        name: {type: string}
        own: {type: boolean}
        time: {type: string, format: date-time}
        lon: {type: number}
        lat: {type: number}
        accuracy: {type: number, description: Metres.}
        altitude: {type: number, description: Metres.}
        speed: {type: number, description: Metres per second.}
        course: {type: number, description: Degrees from north.}
        battery: {type: number, description: Percent.}
        town: {type: string}
        country: {type: string}
        countryCode: {type: string}
        timeZone: {type: string}
        import: {type: string, format: uuid}
        status: {type: string}
        read: {type: integer}
        stored: {type: integer}
        duplicate: {type: integer}
        superseded: {type: integer}
        rejected: {type: integer}
        from: {type: string, format: date, description: The first UTC day that changed; absent if any may have.}
        to: {type: string, format: date, description: The day after the last one.}
        days: {type: array, items: {type: string, format: date}, description: Each of them if they are at most 31.}
    Webhook:
      type: object
      required: [id, url, type, device, bbox, delivered, waiting, missed, failures]
      properties:
        id: {type: string, format: uuid}
        url: {type: string, description: Without user and password.}
        secret: {type: string}
        type: {type: array, items: {type: string}}
        device: {type: array, items: {type: string}}
        bbox: {type: array, items: {type: number}}
        delivered: {type: integer}
        waiting: {type: integer, description: Events of any kind whose turn has not come.}
        missed: {type: integer, description: Events of any kind that left the log before their turn.}
        failures: {type: integer, description: Attempts that have failed in a row.}
        nextAttempt: {type: string, format: date-time}
        last:
          type: object
          required: [at, outcome, status]
          properties:
            at: {type: string, format: date-time}
            outcome:
              type: string
              enum: [delivered, refused, redirected, timeout, unreachable, host-unknown, tls-failed, address-forbidden]
            status: {type: integer, description: Of HTTP; 0 without an answer.}
    Problem:
      type: object
      examples:
        - {"type": "about:blank", "title": "Bad Request", "status": 400, "code": "parameter-malformed", "detail": "Parameter limit must be a whole number from 1 to 50000, not \"many\"."}
      required: [type, title, status, code, detail]
      properties:
        type: {type: string, const: 'about:blank'}
        title: {type: string}
        status: {type: integer}
        code: {type: string, description: 'Stable, kebab-case.'}
        detail: {type: string, description: A sentence that says what to do next.}
    Live:
      type: object
      required: [status]
      properties:
        status: {type: string, const: up}
    Ready:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [ready, not-ready]}
    SignInCode:
      type: object
      examples:
        - {"code": "b3Blbi1zZXNhbWUtMTIzNA", "seconds": 900}
      required: [code, seconds]
      properties:
        code: {type: string}
        seconds: {type: integer, description: How long it works.}
    Sessions:
      type: object
      examples:
        - {"sessions": [{"id": "0197c0de-0000-7000-8000-000000000001", "browser": "Firefox on Linux", "created": "2026-01-02T03:04:05Z", "used": "2026-01-02T03:04:05Z", "current": true}]}
      required: [sessions]
      properties:
        sessions:
          type: array
          items:
            type: object
            required: [id, browser, created, used, current]
            properties:
              id: {type: string, format: uuid}
              browser: {type: string}
              created: {type: string, format: date-time}
              used: {type: string, format: date-time, description: 'Last use, exact to the hour.'}
              current: {type: boolean, description: Whether this request belongs to it.}
    Health:
      type: object
      examples:
        - {"status": "degraded", "parts": [{"name": "redis", "status": "degraded", "detail": "Redis does not answer; answers are kept in memory only."}]}
      required: [status, parts]
      properties:
        status: {$ref: '#/components/schemas/PartStatus'}
        parts:
          type: array
          items:
            type: object
            required: [name, status, detail]
            properties:
              name: {type: string}
              status: {$ref: '#/components/schemas/PartStatus'}
              detail: {type: string}
    PartStatus:
      type: string
      enum: [up, degraded, down]
    Session:
      type: object
      examples:
        - {"account": {"id": 1, "name": "owner"}, "open": true, "version": "0.1.0"}
      required: [account, open, version]
      properties:
        account:
          type: object
          required: [id, name]
          properties:
            id: {type: integer}
            name: {type: string}
        open: {type: boolean, description: Whether no token is needed on this machine.}
        version: {type: string}
    Summary:
      type: object
      examples:
        - {"generation": 12, "fixes": 3, "first": "2020-01-02T03:04:05.678Z", "last": "2020-02-01T00:00:00Z", "days": 2, "bounds": [13.3, 52.4, 13.5, 52.6], "features": {"stay": 4}, "sources": [{"feed": "google.records", "fixes": 3}], "countries": 1, "sample": false}
      required: [generation, fixes, first, last, days, bounds, features, sources, countries, sample]
      properties:
        generation: {type: integer}
        fixes: {type: integer}
        first: {type: [string, 'null'], format: date-time}
        last: {type: [string, 'null'], format: date-time}
        days: {type: integer}
        bounds: {type: [array, 'null'], description: 'west, south, east, north', items: {type: number}}
        features: {type: object, description: Number by kind., additionalProperties: {type: integer}}
        sources:
          type: array
          items:
            type: object
            required: [feed, fixes]
            properties:
              feed: {type: string}
              fixes: {type: integer}
        countries: {type: integer, description: Countries in which the person was for half an hour, not those flown over.}
        sample: {type: boolean, description: Whether the sample life is in the lake.}
    Rows:
      type: object
      examples:
        - {"columns": ["time", "lon", "lat", "accuracy", "altitude", "speed", "course", "method", "device", "source", "distance"], "rows": [[1577934245678, 13.4, 52.5, 12.0, null, null, null, "wifi", "00ff00ff00ff00ff", "google.records", 81.5]]}
      description: A table; times are milliseconds since 1970.
      required: [columns, rows]
      properties:
        columns: {type: array, items: {type: string}}
        rows: {type: array, items: {type: array}}
        next: {type: [string, 'null'], description: 'Of a day, where `/api/points` goes on.'}
    Points:
      type: object
      examples:
        - {"generation": 12, "columns": ["time", "lon", "lat", "accuracy", "altitude", "speed", "course", "method", "device", "source"], "rows": [[1577934245678, 13.4, 52.5, 12.0, null, null, null, "wifi", "00ff00ff00ff00ff", "google.records"]], "next": null}
      required: [generation, columns, rows, next]
      properties:
        generation: {type: integer}
        columns:
          type: array
          description: time, lon, lat, accuracy, altitude, speed, course, method, device, source
          items: {type: string}
        rows: {type: array, items: {type: array}}
        next: {type: [string, 'null'], description: Cursor of the next page.}
    Day:
      type: object
      examples:
        - {"day": "2020-01-02", "fixes": {"columns": ["time", "lon", "lat"], "rows": []}, "features": [{"type": "Feature", "geometry": {"type": "Point", "coordinates": [13.4, 52.5]}, "properties": {"id": "1", "kind": "stay", "source": "google.semantic", "start": "2020-01-02T03:04:05Z", "end": null}}]}
      required: [day, fixes, features]
      properties:
        day: {type: string, format: date}
        fixes: {$ref: '#/components/schemas/Rows'}
        features: {type: array, items: {$ref: '#/components/schemas/Feature'}}
    Days:
      type: object
      examples:
        - {"days": [{"day": "2020-01-02", "count": 3, "country": "Germany", "town": "Berlin"}]}
      required: [days]
      properties:
        days:
          type: array
          items:
            type: object
            required: [day, count, country, town]
            properties:
              day: {type: string, format: date}
              count: {type: integer}
              country: {type: string}
              town: {type: string}
    Kind:
      type: string
      enum:
        - stay
        - move
        - path
        - activity_sample
        - place
        - memory
        - device_state
        - workout
        - note
        - web_visit
        - search
        - watch
        - app_use
        - message
        - event
        - task
        - contact
        - media
        - purchase
        - install
        - access
        - sleep
        - measure
        - document
    Feature:
      type: object
      required: [type, geometry, properties]
      properties:
        type: {type: string, const: Feature}
        geometry: {type: [object, 'null']}
        properties:
          type: object
          required: [id, kind, source, start, end]
          properties:
            id: {type: string}
            kind: {$ref: '#/components/schemas/Kind'}
            source: {type: string}
            start: {type: [string, 'null'], format: date-time}
            end: {type: [string, 'null'], format: date-time}
            title: {type: string}
            text: {type: string}
            people: {type: array, items: {type: string}}
            links: {type: array, items: {type: string}}
            media: {type: array, items: {type: string}, description: Paths of pictures and sounds that belong to it.}
    Entries:
      type: object
      required: [entries]
      properties:
        entries: {type: array, items: {$ref: '#/components/schemas/Entry'}}
    Entry:
      type: object
      required: [id, kind, start, sources]
      properties:
        id: {type: string}
        kind: {$ref: '#/components/schemas/Kind'}
        start: {type: integer, format: int64, description: 'UTC, milliseconds since 1970.'}
        end: {type: integer, format: int64, description: Missing for an instant.}
        wholeDay: {type: boolean, description: Whether it has no time of day.}
        title: {type: string}
        text: {type: string, description: Its first 300 characters.}
        person: {type: string, description: 'Who wrote it, or the first who takes part.'}
        at: {type: array, items: {type: number}, description: 'Longitude and latitude, WGS 84.'}
        distanceMeters: {type: number}
        movingSeconds: {type: number}
        energyKcal: {type: number}
        averageHeartRate: {type: number}
        ascentMeters: {type: number}
        sources: {type: array, items: {type: string}}
        statements:
          type: array
          description: Only when one entry is asked for.
          items:
            type: object
            required: [source, start]
            properties:
              source: {type: string}
              start: {type: integer, format: int64}
              end: {type: integer, format: int64}
              title: {type: string}
              text: {type: string}
              people: {type: array, items: {type: string}}
              links: {type: array, items: {type: string}}
              media: {type: array, items: {type: string}}
              attributes: {type: object, description: Everything else, with the names of the source.}
              files: {type: array, items: {type: string}}
    FeatureCollection:
      type: object
      examples:
        - {"type": "FeatureCollection", "features": []}
      required: [type, features]
      properties:
        type: {type: string, const: FeatureCollection}
        more: {type: boolean}
        next: {type: string, description: 'Where the next page begins, when there is more.'}
        features: {type: array, items: {$ref: '#/components/schemas/Feature'}}
    Next: {type: string, description: 'The `after` of the next page, when there is more.'}
    WorkedOut: {type: integer, description: 'Everything up to this generation of the lake is considered, perhaps more.'}
    PlaceName:
      type: object
      required: [id, name]
      properties:
        id: {type: string}
        name: {type: string}
    Stay:
      type: object
      required: [start, end, lon, lat, place, town, country, country_code, hue, zone, points, why, sources]
      properties:
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        lon: {type: number, description: 'Middle of the place, degrees.'}
        lat: {type: number}
        place: {$ref: '#/components/schemas/PlaceName'}
        town: {type: string}
        country: {type: string}
        country_code: {type: string, description: ISO 3166-1 alpha-2}
        hue: {$ref: '#/components/schemas/Hue'}
        zone: {type: string, description: Time zone of the place.}
        points: {type: integer, description: How many fixes tell of it.}
        why: {type: string, description: 'Why it is shown, for people.'}
        sources: {type: array, description: The sources that tell of it., items: {type: string}}
        recorded_by: {$ref: '#/components/schemas/Recorder'}
    Move:
      type: object
      required: [start, end, mode, distance_m, points, why, sources]
      properties:
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        mode: {type: string, enum: [walk, run, cycle, car, bus, train, ferry, plane]}
        distance_m: {type: integer, description: 'Metres travelled, a little more than the straight lines between fixes.'}
        path: {type: array, description: 'Positions on the way, longitude first.', items: {type: array, items: {type: number}}}
        seconds: {type: array, description: 'For each position the seconds since the start.', items: {type: integer}}
        points: {type: integer, description: How many fixes tell of it.}
        why: {type: string, description: 'Why it is shown, for people.'}
        sources: {type: array, description: The sources that tell of it., items: {type: string}}
        recorded_by: {$ref: '#/components/schemas/Recorder'}
    Recorder:
      type: object
      description: |
        The device that recorded most of it, as `/api/carried` names it. It is missing if no device did. On a run with a
        watch, while the phone stayed at home, it is the watch.
      required: [source, device]
      properties:
        source: {type: string}
        device: {type: string, description: Its id in `/api/devices`; only zeros if the source does not name the device.}
    Stays:
      type: object
      examples:
        - {"stays": [{"start": "2019-05-06T17:20:00Z", "end": "2019-05-07T06:40:00Z", "lon": 12.4921, "lat": 55.6867, "place": {"id": "2n9c3k1ab", "name": "Home in Vanløse"}, "town": "Vanløse", "country": "Denmark", "country_code": "DK", "hue": 0, "zone": "Europe/Copenhagen", "points": 41, "why": "worked out from 41 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}], "generation": 7}
      required: [stays, generation]
      properties:
        stays:
          type: array
          items:
            $ref: '#/components/schemas/Stay'
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Moves:
      type: object
      examples:
        - {"moves": [{"start": "2019-05-07T06:40:00Z", "end": "2019-05-07T07:05:00Z", "mode": "train", "distance_m": 10400, "points": 9, "why": "worked out from 9 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}], "generation": 7}
      required: [moves, generation]
      properties:
        moves:
          type: array
          items:
            $ref: '#/components/schemas/Move'
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Diary:
      type: object
      examples:
        - {"diary": [{"date": "2019-05-07", "start": "2019-05-06T22:00:00Z", "end": "2019-05-07T22:00:00Z", "zone": "Europe/Copenhagen", "stays": [{"start": "2019-05-06T17:20:00Z", "end": "2019-05-07T06:40:00Z", "lon": 12.4921, "lat": 55.6867, "place": {"id": "2n9c3k1ab", "name": "Home in Vanløse"}, "town": "Vanløse", "country": "Denmark", "country_code": "DK", "hue": 0, "zone": "Europe/Copenhagen", "points": 41, "why": "worked out from 41 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}], "moves": [{"start": "2019-05-07T06:40:00Z", "end": "2019-05-07T07:05:00Z", "mode": "train", "distance_m": 10400, "points": 9, "why": "worked out from 9 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}]}], "generation": 7}
      required: [diary, generation]
      properties:
        diary:
          type: array
          items:
            type: object
            required: [date, start, end, zone, stays, moves]
            properties:
              date: {type: string, format: date}
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              zone: {type: string, description: The time zone in which the day began.}
              stays: {type: array, items: {$ref: '#/components/schemas/Stay'}}
              moves: {type: array, items: {$ref: '#/components/schemas/Move'}}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Nights:
      type: object
      examples:
        - {"nights": [{"date": "2019-05-07", "town": "Copenhagen", "country": "Denmark", "country_code": "DK", "lon": 12.4921, "lat": 55.6867}], "generation": 7}
      required: [nights, generation]
      properties:
        nights:
          type: array
          items:
            type: object
            required: [date, town, country, country_code, lon, lat]
            properties:
              date: {type: string, format: date}
              town: {type: string}
              country: {type: string}
              country_code: {type: string, description: ISO 3166-1 alpha-2}
              lon: {type: number}
              lat: {type: number}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Trips:
      type: object
      examples:
        - {"trips": [{"start": "2019-07-09T09:07:00Z", "end": "2019-07-17T12:31:00Z", "first_day": "2019-07-09", "last_day": "2019-07-17", "nights": 8, "towns": [{"town": "Leipzig", "country": "Germany", "country_code": "DE", "nights": 8}]}], "generation": 7}
      required: [trips, generation]
      properties:
        trips:
          type: array
          items:
            type: object
            required: [start, end, first_day, last_day, nights, towns]
            properties:
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              first_day: {type: string, format: date, description: Where the person was.}
              last_day: {type: string, format: date}
              nights: {type: integer}
              towns: {type: array, items: {type: object, required: [town, country, country_code, nights], properties: {town: {type: string}, country: {type: string}, country_code: {type: string}, nights: {type: integer}}}}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Hue:
      type: integer
      minimum: 0
      maximum: 9
      description: One of ten hues. A town keeps its hue for ever, so that it looks the same everywhere.
    BestDay:
      type: object
      required: [kind, date, town, value]
      properties:
        kind:
          type: string
          enum: [farthest, walked, new_places]
          description: 'Metres from home, metres on foot, or places where the person had never been.'
        date: {type: string, format: date}
        town: {type: string}
        value: {type: integer}
    Pair:
      type: array
      minItems: 2
      maxItems: 2
      items: {type: integer}
    Overview:
      type: object
      examples:
        - {"life": {"first": "2019-05-06", "days": 3, "towns": [{"name": "Vanløse", "country": "DK", "hue": 0, "lon": 12.4921, "lat": 55.6867}], "nights": [[0, 2], [-1, 1]], "km": [4.2, 18, 0], "homes": [{"from": "2019-05-06", "to": "2019-05-08", "town": 0}], "trips": [], "countries": [{"code": "DK", "days": [[0, 2]]}], "years": []}}
      required: [life]
      properties:
        life:
          type: [object, 'null']
          description: Null until the days have been worked out.
          required: [first, days, towns, nights, km, homes, trips, countries, years]
          properties:
            first: {type: string, format: date, description: The first day.}
            days: {type: integer, description: Days from the first to the last.}
            towns:
              type: array
              description: Towns in which the person slept.
              items: {type: object, required: [name, country, hue, lon, lat], properties: {name: {type: string}, country: {type: string, description: ISO 3166-1 alpha-2}, hue: {$ref: '#/components/schemas/Hue'}, lon: {type: number}, lat: {type: number}}}
            nights:
              type: array
              description: 'Where the person slept after each day: number of the town, or -1 if nobody knows, and for how many days that holds.'
              items: {$ref: '#/components/schemas/Pair'}
            km: {type: array, description: Kilometres travelled on each day., items: {type: number}}
            homes:
              type: array
              items: {type: object, required: [from, to, town], properties: {from: {type: string, format: date}, to: {type: string, format: date}, town: {type: integer}}}
            trips:
              type: array
              items: {type: object, required: [from, to, nights, stops], properties: {from: {type: string, format: date}, to: {type: string, format: date}, nights: {type: integer}, stops: {type: array, description: Town and nights., items: {$ref: '#/components/schemas/Pair'}}}}
            countries:
              type: array
              description: 'For each country its days: number of the first day, and how many follow each other.'
              items: {type: object, required: [code, days], properties: {code: {type: string}, days: {type: array, items: {$ref: '#/components/schemas/Pair'}}}}
            years: {type: array, description: As in /api/years., items: {type: object}}
    Years:
      type: object
      examples:
        - {"years": [{"year": 2019, "days": 365, "distance_m": {"walk": 1200000}, "minutes": {"walk": 15000}, "nights_away": 8, "trips": 1, "countries": ["Denmark", "Germany"], "towns": 12, "places": 62, "best": [{"kind": "walked", "date": "2019-07-11", "town": "Leipzig", "value": 21400}]}], "generation": 7}
      required: [years, generation]
      properties:
        years:
          type: array
          items:
            type: object
            required: [year, days, distance_m, minutes, nights_away, trips, countries, towns, places]
            properties:
              year: {type: integer}
              days: {type: integer, description: Days on which something is known.}
              distance_m: {type: object, description: By mode., additionalProperties: {type: integer}}
              minutes: {type: object, description: By mode., additionalProperties: {type: integer}}
              nights_away: {type: integer}
              trips: {type: integer}
              countries: {type: array, items: {type: string}}
              towns: {type: integer}
              places: {type: integer}
              best: {type: array, items: {$ref: '#/components/schemas/BestDay'}}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Place:
      type: object
      required: [id, name, named, lon, lat, town, country, country_code, hue, visits, minutes, first, last]
      properties:
        id: {type: string}
        name: {type: string}
        named: {type: boolean, description: Whether a source or the person names it.}
        address: {type: string}
        lon: {type: number}
        lat: {type: number}
        town: {type: string}
        country: {type: string}
        country_code: {type: string, description: ISO 3166-1 alpha-2}
        hue: {$ref: '#/components/schemas/Hue'}
        visits: {type: integer}
        minutes: {type: integer}
        first: {type: string, format: date-time}
        last: {type: string, format: date-time}
    PlaceVisits:
      type: object
      examples:
        - {"place": {"id": "2n9c3k1ab", "name": "Grandma", "named": true, "lon": 12.4921, "lat": 55.6867, "town": "Vanløse", "country": "Denmark", "country_code": "DK", "hue": 0, "visits": 1, "minutes": 40, "first": "2018-06-01T16:32:38Z", "last": "2018-06-01T17:12:38Z"}, "zone": "Europe/Copenhagen", "visits": [[1527870758, 1527873158]]}
      required: [place, zone, visits]
      properties:
        place: {$ref: '#/components/schemas/Place'}
        zone: {type: string, description: Time zone of the place.}
        visits: {type: array, description: 'Start and end of each visit, in seconds since 1970.', items: {$ref: '#/components/schemas/Pair'}}
    Unnamed:
      type: object
      examples:
        - {"unnamed": [{"id": "2n9c3k1ab", "name": "Place in Vanløse, mostly Saturdays", "named": false, "lon": 12.4921, "lat": 55.6867, "town": "Vanløse", "country": "Denmark", "country_code": "DK", "hue": 0, "visits": 65, "minutes": 4000, "first": "2018-06-01T16:32:38Z", "last": "2018-07-30T05:56:55Z"}], "generation": 7}
      required: [unnamed, generation]
      properties:
        unnamed: {type: array, items: {$ref: '#/components/schemas/Place'}}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Places:
      type: object
      examples:
        - {"places": [{"id": "2n9c3k1ab", "name": "Place in Vanløse, mostly Saturdays", "named": false, "lon": 12.4921, "lat": 55.6867, "town": "Vanløse", "country": "Denmark", "country_code": "DK", "hue": 0, "visits": 65, "minutes": 4000, "first": "2018-06-01T16:32:38Z", "last": "2018-07-30T05:56:55Z"}], "generation": 7}
      required: [places, generation]
      properties:
        places: {type: array, items: {$ref: '#/components/schemas/Place'}}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Statements:
      type: object
      examples:
        - {"statements": [{"id": "92db5ab5-4ea0-2043-a91b-fc9239feae8e", "kind": "stay", "start": "2023-08-27T20:48:56Z", "end": "2023-08-27T22:04:26Z", "source": "google.timeline.ios", "shown": true, "rule": "same-stay", "why": "If points or another source tell of the same stay too, it is one stay."}], "generation": 7}
      required: [statements, generation]
      properties:
        statements:
          type: array
          items:
            type: object
            required: [id, kind, start, end, source, shown, rule, why]
            properties:
              id: {type: string, format: uuid}
              kind: {type: string, enum: [stay, move]}
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              source: {type: string}
              name: {type: string}
              address: {type: string}
              shown: {type: boolean}
              rule: {type: string, description: A name from /api/rules.}
              why: {type: string}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Rules:
      type: object
      examples:
        - {"rules": [{"name": "short-stop", "text": "Who stays for less than ten minutes makes a stop on the way."}], "generation": 7}
      required: [rules, generation]
      properties:
        rules:
          type: array
          items:
            type: object
            required: [name, text]
            properties:
              name: {type: string}
              text: {type: string}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Carried:
      type: object
      examples:
        - {"carried": [{"from": "2019-01-01", "to": "2021-03-04", "source": "google.records", "device": "00ff00ff00ff00ff", "label": "Phone"}], "generation": 7}
      required: [carried, generation]
      properties:
        carried:
          type: array
          items:
            type: object
            required: [from, to, source, device, label]
            properties:
              from: {type: string, format: date, description: The first UTC day.}
              to: {type: string, format: date, description: The last UTC day.}
              source: {type: string}
              device: {type: string}
              label: {type: string}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Correction:
      type: object
      description: |
        A stay or move is named by a moment in it. `name-place` needs lon, lat and name; `move-stay` at, lon and lat;
        `retime-stay` at, start and end; `merge-stays` first and last; `split-stay` and `hide-stay` at;
        `confirm-stay` start, end, lon and lat; `carry-device` start, end, source and device; `set-mode` at and mode;
        `prefer-payload` source and payload, and at if it is only about the fix of that moment.
        `delete` needs start and end, and must be sent alone. It deletes for good all observations that say where the
        person was then, and uploaded files that hold them. Later imports leave them out. Taking it back only lets later
        imports bring them again.
      examples:
        - {"kind": "name-place", "lon": 12.4921, "lat": 55.6867, "name": "Grandma"}
        - {"kind": "set-mode", "at": "2019-05-07T06:50:00Z", "mode": "bus"}
      required: [kind]
      properties:
        kind:
          type: string
          enum: [name-place, move-stay, retime-stay, merge-stays, split-stay, hide-stay, confirm-stay, carry-device, set-mode, prefer-payload, delete]
        lon: {type: number, description: Degrees.}
        lat: {type: number, description: Degrees.}
        name: {type: string, maxLength: 200}
        at: {type: string, format: date-time}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        first: {type: string, format: date-time, description: A moment in the first stay.}
        last: {type: string, format: date-time, description: A moment in the last stay.}
        source: {type: string, description: As /api/carried names it.}
        device: {type: string, description: As /api/carried names it.}
        mode: {type: string, enum: [walk, run, cycle, car, bus, train, ferry, plane]}
        payload:
          type: string
          description: Which one is shown when a source states the same fix in several ways.
          enum: [most-complete, most-accurate, newest-export]
    Corrections:
      type: object
      examples:
        - {"corrections": [{"id": "92db5ab5-4ea0-2043-a91b-fc9239feae8e", "made": "2026-01-02T03:04:05Z", "correction": {"kind": "hide-stay", "at": "2019-05-07T06:50:00Z"}}], "generation": 7}
      required: [corrections, generation]
      properties:
        corrections:
          type: array
          items:
            type: object
            required: [id, made, correction]
            properties:
              id: {type: string, format: uuid}
              made: {type: string, format: date-time}
              correction: {$ref: '#/components/schemas/Correction'}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Histogram:
      type: object
      examples:
        - {"by": "month", "bins": [{"start": "2020-01-01", "count": 3}]}
      required: [by, bins]
      properties:
        by: {type: string, enum: [month, day]}
        bins:
          type: array
          items:
            type: object
            required: [start, count]
            properties:
              start: {type: string, format: date}
              count: {type: integer}
    Devices:
      type: object
      examples:
        - {"devices": [{"id": "00ff00ff00ff00ff", "label": "Phone", "fixes": 3}]}
      required: [devices]
      properties:
        devices:
          type: array
          items:
            type: object
            required: [id, label]
            properties:
              id: {type: string}
              label: {type: string}
              fixes: {type: integer}
    Sources:
      type: object
      examples:
        - {"sources": [{"feed": "google.records", "fixes": 3, "first": "2020-01-02T03:04:05.678Z", "last": "2020-02-01T00:00:00Z"}]}
      required: [sources]
      properties:
        sources:
          type: array
          items:
            type: object
            required: [feed, fixes, first, last]
            properties:
              feed: {type: string}
              fixes: {type: integer}
              first: {type: string, format: date-time}
              last: {type: string, format: date-time}
    Series:
      type: object
      examples:
        - {"kind": "heart_rate", "unit": "1/min", "columns": ["time", "n", "sum", "min", "max"], "sources": [{"source": "tcx", "rows": [[1577934245678, 3, 201, 60, 72]]}]}
      required: [kind, unit, columns, sources]
      properties:
        kind: {type: string}
        unit: {type: string}
        columns: {type: array, items: {type: string}, description: 'Time in milliseconds since 1970; then number, sum, least and greatest value, or value and length of the interval in seconds.'}
        sources:
          type: array
          items:
            type: object
            required: [source, rows]
            properties:
              source: {type: string}
              rows: {type: array, items: {type: array, items: {type: number}}}
        all:
          type: array
          description: 'For steps, distance, floors and energy: the rows of all sources together. What a phone and a watch counted at the same time counts once.'
          items: {type: array, items: {type: number}}
    HandedIn:
      type: object
      description: Either `uploads` or `paths`.
      properties:
        uploads:
          type: array
          minItems: 1
          maxItems: 10000
          items:
            type: object
            description: Either `id` or `sha256`.
            properties:
              id: {type: string, format: uuid, description: From `POST /api/uploads`.}
              sha256: {type: string}
              name: {type: string, description: File name as the person knows it. An upload with an id has one already.}
              bytes: {type: integer, description: 'Size, to distinguish an unfinished upload from a damaged one.'}
        keep:
          type: boolean
          description: |
            Whether the lake keeps the uploaded files, so that a later version can read them again. Without it, the
            setting `lake.originals.keep` decides.
        paths:
          type: array
          minItems: 1
          maxItems: 10000
          items: {type: string, description: Absolute path of a file or folder.}
        without:
          type: array
          description: |
            What the import leaves out. The ledger counts it as `left-out-by-you`. Importing the same file again without
            this wish reads it.
          items: {$ref: '#/components/schemas/DataKind'}
    BeginUpload:
      type: object
      required: [name, size]
      properties:
        name: {type: string, description: File name as the person knows it.}
        size: {type: integer, minimum: 0, description: Size of the whole file in bytes.}
      examples:
        - {name: takeout-001.zip, size: 2147483648}
    StreetMaps:
      type: object
      required: [maps]
      properties:
        maps: {type: array, items: {$ref: '#/components/schemas/StreetMap'}}
        server: {$ref: '#/components/schemas/TileServer'}
      examples:
        - maps:
            - name: copenhagen.pmtiles
              bytes: 48500123
              schema: protomaps
              bounds: [12.4, 55.5, 12.8, 55.8]
              minZoom: 0
              maxZoom: 15
              attribution: © OpenStreetMap
            - {name: denmark.pmtiles, bytes: 1200000, schema: unknown, problem: 'This file is cut off: it has 1.2 MB of 310.0 MB. Copy it again.'}
          server:
            host: tiles.example.org
            kind: vector
            tiles: /api/tile-server/{z}/{x}/{y}?v=5f3a
            attribution: © OpenStreetMap contributors
    StreetMap:
      type: object
      required: [name, bytes, schema]
      properties:
        name: {type: string, description: Name of the file.}
        bytes: {type: integer}
        schema:
          type: string
          enum: [protomaps, openmaptiles, unknown]
          description: How the layers are named. With `unknown` there is a `problem`, otherwise all the rest.
        problem: {type: string, description: Why the file cannot be shown, and what to do.}
        bounds:
          type: array
          description: West, south, east and north in degrees.
          minItems: 4
          maxItems: 4
          items: {type: number}
        minZoom: {type: integer}
        maxZoom: {type: integer}
        attribution: {type: string, description: Plain text that must be shown with the map.}
    AddStreetMap:
      type: object
      required: [upload]
      properties:
        upload: {type: string, format: uuid, description: From `POST /api/uploads`; all bytes must have arrived.}
    SetTileServer:
      type: object
      required: [url]
      properties:
        url:
          type: string
          description: |
            Address of a tile with `{z}`, `{x}` and `{y}`. It ends with .mvt or .pbf for vector tiles, or with .png, .jpg or
            .webp. A machine of the lake's own network must be given by its number.
        attribution: {type: string, description: What must be shown with the map.}
      examples:
        - {url: 'https://tiles.example.org/{z}/{x}/{y}.mvt?key=abc', attribution: © OpenStreetMap contributors}
    TileServer:
      type: object
      required: [host, kind, tiles, attribution]
      properties:
        host: {type: string, description: The server that sees where people look.}
        kind: {type: string, enum: [vector, raster]}
        tiles: {type: string, description: Address of its tiles in the lake.}
        attribution: {type: string, description: Plain text that must be shown with the map.}
        url: {type: string, description: 'The address as it was set, only for the owner: it may hold a secret key.'}
    Started:
      type: object
      required: [id]
      properties:
        id: {type: string, format: uuid}
    Folders:
      type: object
      required: [folders]
      properties:
        folders:
          type: array
          items:
            type: object
            required: [path, without, files]
            properties:
              path: {type: string}
              without: {type: array, items: {$ref: '#/components/schemas/DataKind'}}
              files:
                type: array
                description: What happened to the latest files that appeared, the last first.
                items:
                  type: object
                  required: [path, state, at]
                  properties:
                    path: {type: string, description: Within the folder.}
                    state: {type: string, enum: [growing, incomplete, in_cloud, not_read, imported]}
                    at: {type: string, format: date-time}
    DeviceProfile:
      type: object
      properties:
        name: {type: string, minLength: 1, maxLength: 60}
        app:
          type: string
          enum: [owntracks, overland, gpslogger, traccar-client, osmand, traccar-server, home-assistant, phonetrack, ulogger, colota, dawarich, api, webhook, other]
        own: {type: boolean, description: Whether it tells where the person is. A new device does.}
        forwards: {type: boolean, description: Whether each sender that its messages name becomes a device. A new Traccar server does.}
        friends: {type: boolean, description: Whether it sees and is seen by the other devices that allow the same.}
        speedUnit: {type: [string, 'null'], enum: [m/s, km/h, mph, kn, null], description: Null for the usual one of the app.}
        secret: {type: [string, 'null'], writeOnly: true, description: With which the app encrypts. Null removes it.}
        mapping: {type: [object, 'null'], additionalProperties: {type: string}, description: A JSON Pointer for each field of a webhook.}
    NewKey:
      type: object
      properties:
        key: {type: string, pattern: '^[A-Za-z0-9_-]{16,128}$', description: A key that the app has already. Without it the lake makes one.}
        expires: {type: [string, 'null'], format: date-time}
    NewDevice:
      allOf:
        - {$ref: '#/components/schemas/DeviceProfile'}
        - {$ref: '#/components/schemas/NewKey'}
      required: [name]
      examples:
        - {"name": "My phone", "app": "owntracks"}
    LiveDevice:
      allOf:
        - {$ref: '#/components/schemas/DeviceProfile'}
      required: [id, name, app, feed, own, forwards, friends, encrypted, created, keyState, lastMessage, silent, counts]
      properties:
        id: {type: string, description: Made from its first name; never changes.}
        feed: {type: string}
        gateway: {type: [string, 'null'], description: The device through which it sends.}
        encrypted: {type: boolean, description: Whether it has a secret.}
        created: {type: string, format: date-time}
        keyState: {type: string, enum: [valid, expired, none]}
        expires: {type: [string, 'null'], format: date-time}
        lastMessage: {type: [string, 'null'], format: date-time}
        usualSilenceSeconds: {type: [integer, 'null'], description: The median of the longest silences of its last days.}
        silent: {type: boolean, description: 'No message for twice as long as usual: an hour at least, two days at most.'}
        position:
          type: [object, 'null']
          required: [time, lon, lat, town, countryCode]
          properties:
            time: {type: string, format: date-time}
            lon: {type: number}
            lat: {type: number}
            accuracy: {type: [number, 'null'], description: Metres.}
            town: {type: string}
            timeZone: {type: string}
            countryCode: {type: string}
        battery:
          type: [object, 'null']
          required: [time, percent]
          properties:
            time: {type: string, format: date-time}
            percent: {type: integer}
        counts: {$ref: '#/components/schemas/JournalCounts'}
    LiveDevices:
      type: object
      required: [devices, address]
      properties:
        devices: {type: array, items: {$ref: '#/components/schemas/LiveDevice'}}
        address: {$ref: '#/components/schemas/PhoneAddress'}
    PhoneAddress:
      type: object
      required: [url, reach]
      properties:
        url: {type: string}
        reach: {type: string, enum: [configured, network, machine], description: 'It is `lake.url`, works in this network, or works for no phone.'}
    DeviceWithKey:
      type: object
      required: [device, key, setup]
      properties:
        device: {$ref: '#/components/schemas/LiveDevice'}
        key: {type: string}
        setup:
          allOf:
            - {$ref: '#/components/schemas/PhoneAddress'}
          required: [ways]
          properties:
            ways: {type: array, items: {$ref: '#/components/schemas/SetupWay'}}
    SetupWay:
      type: object
      required: [via, values]
      properties:
        via: {type: string, enum: [http, mqtt]}
        values: {type: object, additionalProperties: {type: string}, description: What to type into the app.}
        code:
          type: object
          required: [scan, text, rows]
          properties:
            scan: {type: string, enum: [camera, app, copy], description: 'A link that opens the app, a code for the scanner in the app, or text to paste.'}
            text: {type: string}
            rows: {type: array, items: {type: string}, description: The text as a QR code; 1 is dark.}
    JournalCounts:
      type: object
      description: Observations. `read` is the sum of the others. A position with the charge of the battery is two.
      required: [read, stored, duplicate, superseded, rejected]
      additionalProperties: {type: integer}
    Journals:
      type: object
      required: [journals, more]
      properties:
        more: {type: boolean, description: Whether there are earlier ones; ask with the last day as `before`.}
        journals:
          type: array
          items:
            type: object
            required: [day, first, last, messages, counts, rejects]
            properties:
              day: {type: string, format: date, description: 'On which it was received, in the time zone of the lake.'}
              first: {type: string, format: date-time}
              last: {type: string, format: date-time}
              messages: {type: integer}
              counts: {$ref: '#/components/schemas/JournalCounts'}
              rejects:
                type: array
                items: {type: object, required: [reason, count], properties: {reason: {type: string}, count: {type: integer}}}
    JournalRejects:
      type: object
      required: [rejects, total]
      properties:
        total: {type: integer}
        rejects:
          type: array
          items:
            type: object
            required: [received, index, reason, field, fragment]
            properties:
              received: {type: string, format: date-time}
              index: {type: integer, description: 'Its place in its message, from 0.'}
              reason: {type: string}
              field: {type: string}
              fragment: {type: string}
    Forgotten:
      type: object
      required: [removed]
      properties:
        removed: {type: integer, description: Number of observations that are gone.}
    Recovered:
      type: object
      required: [recovered]
      properties:
        recovered: {type: integer, description: Number of messages that are understood better now.}
    DataKind:
      type: string
      description: A kind of data as people call it; `GET /api/kinds` says what belongs to it.
      enum: [places, health, photos, mail, calendar, web, documents, devices]
    KindsRemoved:
      type: object
      required: [removed, imports]
      properties:
        removed: {type: integer, description: Number of removed observations.}
        imports: {type: array, items: {type: string, format: uuid}, description: The imports that had brought such data.}
    Undone:
      type: object
      required: [id, removed]
      properties:
        id: {type: string, format: uuid}
        removed: {type: integer, description: Number of removed observations.}
    ImportStatus:
      type: string
      enum: [queued, running, waiting, paused, done, failed, cancelled, undone, replaced]
    Imports:
      type: object
      required: [imports, archives, originals]
      properties:
        imports: {type: array, items: {$ref: '#/components/schemas/Ledger'}}
        archives:
          type: array
          description: |
            Archives of Google Takeout that come in several files, newest first. The files belong together by their names.
            Nobody but Google knows how many there are.
          items:
            type: object
            required: [name, created, parts, missing, imports]
            properties:
              name: {type: string, description: What the names of all parts begin with.}
              created: {type: string, format: date-time, description: When Google made it.}
              parts: {type: array, items: {type: integer}, description: Numbers of the parts that imports have brought.}
              missing: {type: array, items: {type: integer}, description: Numbers between them that are not here.}
              imports: {type: array, items: {type: string, format: uuid}, description: The imports that have brought them.}
        originals:
          type: object
          description: The uploaded files that the lake keeps for all imports. A file that several imports share counts once.
          required: [files, bytes, keep]
          properties:
            files: {type: integer}
            bytes: {type: integer}
            keep: {type: boolean, description: Whether uploaded files are kept unless an import says otherwise.}
    Ledger:
      type: object
      description: For the whole and for every file read = stored + duplicate + superseded + rejected.
      required: [id, status, sample, started, finished, seconds, message, replaces, without, originals, read, stored, duplicate, superseded, rejected, files]
      properties:
        id: {type: string, format: uuid}
        status: {$ref: '#/components/schemas/ImportStatus'}
        sample: {type: boolean}
        started: {type: string, format: date-time}
        finished: {type: [string, 'null'], format: date-time}
        seconds: {type: number}
        message: {type: [string, 'null']}
        replaces: {type: [string, 'null'], format: uuid, description: The earlier import whose files it has read again.}
        without:
          type: array
          description: What it leaves out, or what was removed from it since.
          items: {$ref: '#/components/schemas/DataKind'}
        originals:
          type: object
          description: The uploaded files that the lake keeps, to read them again.
          required: [files, bytes]
          properties:
            files: {type: integer}
            bytes: {type: integer}
        read: {type: integer}
        stored: {type: integer}
        duplicate: {type: integer}
        superseded: {type: integer}
        rejected: {type: integer}
        files: {type: array, items: {$ref: '#/components/schemas/FileLine'}}
    FileLine:
      type: object
      required: [path, format, status, read, stored, duplicate, superseded, rejected, rejects, elements, observations, partial, message, bytes, readAgain, fewer]
      properties:
        path: {type: string}
        format: {type: string}
        status: {$ref: '#/components/schemas/ImportStatus'}
        read: {type: integer}
        stored: {type: integer}
        duplicate: {type: integer}
        superseded: {type: integer}
        rejected: {type: integer}
        rejects:
          type: array
          items:
            type: object
            required: [reason, count]
            properties:
              reason: {type: string}
              count: {type: integer}
        elements: {type: object, description: 'The source''s own elements by its own names.', additionalProperties: {type: integer}}
        observations: {type: object, description: Number of observations by kind., additionalProperties: {type: integer}}
        partial: {type: boolean}
        message: {type: [string, 'null']}
        bytes: {type: integer}
        readAgain:
          type: [string, 'null']
          format: uuid
          description: The import that has read this file again since. The numbers here are those of the earlier reading.
        fewer:
          type: array
          description: Set when a newer reader found less, so that the earlier reading stays until somebody accepts that.
          items:
            type: object
            required: [kind, before, after]
            properties:
              kind: {type: string}
              before: {type: integer}
              after: {type: integer}
    Rereadable:
      type: object
      required: [files, imports]
      properties:
        files: {type: integer, description: Number of files that can be read better.}
        imports:
          type: array
          items:
            type: object
            required: [id, paths, available, missing]
            properties:
              id: {type: string, format: uuid}
              paths: {type: array, items: {type: string}}
              available: {type: boolean, description: Whether all of its originals are where they were.}
              missing: {type: array, items: {type: string}, description: Names of the originals that are not.}
    Rejects:
      type: object
      required: [rejects, total]
      properties:
        rejects:
          type: array
          items:
            type: object
            required: [path, reason, field, position, fragment]
            properties:
              path: {type: string}
              reason: {type: string}
              field: {type: string}
              position: {type: integer, description: Byte offset in the unpacked file.}
              fragment: {type: string, description: Beginning of the record.}
        total: {type: integer}
    Cache:
      type: object
      description: Status of the cache; counts are since the start.
      required: [verdict, since, notices, node, policies, regions, warmer]
      properties:
        verdict: {type: string, description: One sentence.}
        since: {type: string, format: date-time}
        notices: {type: array, description: Sentences about invalid settings that were ignored., items: {type: string}}
        node:
          type: object
          description: This process among those that share the database.
          required: [id, hints, caughtUpMillisAgo, redis]
          properties:
            id: {type: string}
            hints: {type: string, enum: [redis, postgres, none]}
            caughtUpMillisAgo: {type: [integer, 'null'], description: Milliseconds since the start of the last read of the change log.}
            redis:
              type: object
              required: [status, detail]
              properties:
                status: {type: string, enum: [up, away, none]}
                detail: {type: string}
        policies: {type: array, items: {type: string}}
        regions: {type: array, items: {$ref: '#/components/schemas/CacheRegion'}}
        warmer: {$ref: '#/components/schemas/CacheWarmer'}
    RegionChange:
      type: object
      minProperties: 1
      additionalProperties: false
      properties:
        policy: {type: string}
        bytes: {type: integer, minimum: 65536}
        ttlSeconds: {type: [integer, 'null'], minimum: 0, description: 0 or null for no limit.}
        level: {type: string, enum: [local, bounded, strict]}
        redis: {type: boolean}
        warming: {type: boolean}
      examples:
        - {policy: lru, bytes: 67108864, ttlSeconds: null}
    CacheRegion:
      type: object
      required: [name, policy, level, bytes, boundBytes, stagedBytes, answers, ttlSeconds, redis, warming, hits, misses,
        hitRatio, byteHitRatio, loads, loadMillisMean, databaseSecondsSpent, databaseSecondsSaved, evictions, expired,
        invalidated, tooLarge, unread, failed, history, shadows, advice]
      properties:
        name: {type: string}
        policy: {type: string, description: Decides which answers are removed when the region is full.}
        level: {type: string, enum: [local, bounded, strict]}
        bytes: {type: integer, description: Bytes kept in memory.}
        boundBytes: {type: integer}
        stagedBytes: {type: integer, description: Bytes of prefetched answers that nobody has read yet.}
        answers: {type: integer}
        ttlSeconds: {type: [integer, 'null']}
        redis: {type: boolean, description: Whether answers are kept in Redis as well.}
        warming: {type: boolean, description: Whether answers are prefetched.}
        hits:
          type: object
          description: Requests answered without the database.
          required: [heap, redis, warmed]
          properties:
            heap: {type: integer}
            redis: {type: integer}
            warmed: {type: integer, description: First reads of prefetched answers.}
        misses: {type: integer}
        hitRatio: {type: [number, 'null']}
        byteHitRatio: {type: [number, 'null']}
        loads: {type: integer}
        loadMillisMean: {type: [number, 'null']}
        databaseSecondsSpent: {type: number}
        databaseSecondsSaved: {type: number}
        evictions: {type: integer}
        expired: {type: integer}
        invalidated: {type: integer, description: Removed because a commit changed the answer.}
        tooLarge: {type: integer, description: Served and not kept.}
        unread: {type: integer, description: Prefetched and never read.}
        failed: {type: integer}
        history:
          type: array
          description: The last 60 minutes, oldest first.
          items:
            type: object
            required: [at, requests, hitRatio]
            properties:
              at: {type: string, format: date-time}
              requests: {type: integer}
              hitRatio: {type: [number, 'null']}
        shadows:
          type: array
          description: Hit ratio that every policy would have had, from a sample of keys.
          items:
            type: object
            required: [policy, hitRatio, byteHitRatio, databaseSecondsSaved]
            properties:
              policy: {type: string}
              hitRatio: {type: [number, 'null']}
              byteHitRatio: {type: [number, 'null']}
              databaseSecondsSaved: {type: number}
        advice: {type: [string, 'null']}
    CacheWarmer:
      type: object
      required: [status, sentence, loads, useful, usefulShare, late, auc, budget, sources, control]
      properties:
        status: {type: string, enum: ['on', 'off', paused, resting]}
        sentence: {type: string}
        loads: {type: integer}
        useful: {type: integer}
        usefulShare: {type: [number, 'null']}
        late: {type: integer}
        auc: {type: [number, 'null'], description: Quality of the prediction (area under the ROC curve).}
        budget:
          type: object
          required: [perMinute, left]
          properties:
            perMinute: {type: integer}
            left: {type: integer}
        sources:
          type: array
          items:
            type: object
            required: [source, loads, useful, threshold, 'off']
            properties:
              source: {type: string, enum: [moves, invalidated, habit, restart]}
              loads: {type: integer}
              useful: {type: integer}
              threshold: {type: number}
              'off': {type: boolean}
        control:
          type: object
          description: Live comparison with a control group of keys that are never prefetched.
          required: [warmed, spared, gainPp, sentence]
          properties:
            warmed: {$ref: '#/components/schemas/CacheGroup'}
            spared: {$ref: '#/components/schemas/CacheGroup'}
            gainPp: {type: [number, 'null'], description: Gain in hit ratio in percentage points.}
            sentence: {type: string}
    CacheGroup:
      type: object
      required: [requests, hitRatio]
      properties:
        requests: {type: integer}
        hitRatio: {type: [number, 'null']}
    CacheWhy:
      type: object
      required: [question, region, resident, bytes, sentence, events]
      properties:
        question: {type: string}
        region: {type: string}
        resident: {type: boolean, description: Whether it is in memory.}
        bytes: {type: [integer, 'null']}
        sentence: {type: string}
        events:
          type: array
          items:
            type: object
            required: [at, what, sentence]
            properties:
              at: {type: string, format: date-time}
              what: {type: string, enum: [loaded, warmed, evicted, invalidated, expired, not-kept]}
              sentence: {type: string}
    Progress:
      type: object
      required: [id, status, file, bytes, totalBytes, records, recordsPerSecond, etaSeconds, stages, read, stored, duplicate, superseded, rejected]
      properties:
        id: {type: string, format: uuid}
        status: {$ref: '#/components/schemas/ImportStatus'}
        file: {type: string}
        bytes: {type: integer}
        totalBytes: {type: integer}
        records: {type: integer}
        recordsPerSecond: {type: number}
        etaSeconds: {type: number, description: -1 when unknown.}
        waitingFor:
          type: [string, 'null']
          description: What it waits for, such as "the disk is full, about 2.1 GB more are needed".
        stages:
          type: object
          required: [read, validate, transform, enrich, cache, persist, index]
          properties:
            read: {type: integer}
            validate: {type: integer}
            transform: {type: integer}
            enrich: {type: integer}
            cache: {type: integer}
            persist: {type: integer}
            index: {type: integer}
        read: {type: integer}
        stored: {type: integer}
        duplicate: {type: integer}
        superseded: {type: integer}
        rejected: {type: integer}
    Hello:
      type: object
      required: [type, imports]
      properties:
        type: {type: string, const: hello}
        imports: {type: array, items: {$ref: '#/components/schemas/Progress'}}
    ProgressFrame:
      allOf:
        - {$ref: '#/components/schemas/Progress'}
        - type: object
          required: [type]
          properties:
            type: {type: string, const: progress}
    FinishedFrame:
      type: object
      required: [type, ledger]
      properties:
        type: {type: string, const: finished}
        ledger: {$ref: '#/components/schemas/Ledger'}
    ChangedFrame:
      type: object
      required: [type, generation, from, to]
      properties:
        type: {type: string, const: changed}
        generation: {type: integer}
        from: {type: [string, 'null'], format: date, description: First changed day; null when only features without time changed.}
        to: {type: [string, 'null'], format: date, description: The day after the last changed one.}
