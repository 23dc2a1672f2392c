openapi: 3.1.0
info:
  title: Datapunk Lake
  version: 0.2.0
  summary: The API of a personal data lake.
  description: |
    Times are ISO 8601 in UTC. Coordinates are WGS 84 degrees, longitude first. `from` is inclusive and `to` exclusive.

    Errors are RFC 9457 problem documents with a stable `code` and a human-readable `detail`.
servers:
  - url: /
security:
  - bearer: []
tags:
  - name: lake
    description: Points, items and measurements.
  - name: life
    description: 'The timeline derived from your data: stays, moves, places and trips.'
  - name: search
    description: Search by words and by meaning.
  - name: mail
    description: Email threads, messages and contacts.
  - name: receivers
    description: |
      Endpoints for phones, trackers and programs. A success response means that the data is committed. After 429 or
      503, retry as `Retry-After` specifies.
  - name: devices
    description: Phones and trackers that send live data, their keys and their daily logs.
  - name: imports
    description: Importing files and undoing imports.
  - name: events
    description: Subscriptions and webhooks.
  - name: maps
    description: Street maps and tile servers.
  - name: session
    description: Authentication and sessions.
  - name: operation
    description: Health, monitoring, indexes and the cache.
paths:
  /health/live:
    get:
      tags: [operation]
      operationId: live
      summary: Check that the process is running.
      security: []
      responses:
        '200':
          description: The process is running.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Live'}
  /health/ready:
    get:
      tags: [operation]
      operationId: ready
      summary: Check that the server can handle queries. For load balancers.
      security: []
      responses:
        '200':
          description: The server is ready.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ready'}
        '503':
          description: An essential component is down. See `/api/health` for details.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ready'}
  /api/health:
    get:
      tags: [operation]
      operationId: health
      summary: Get the health of all components.
      responses:
        '200':
          description: The health report, even if a component is down.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
        default: {$ref: '#/components/responses/Problem'}
  /api/rebuild:
    post:
      tags: [operation]
      operationId: rebuild
      summary: Rebuild all derived data in the background.
      responses:
        '202': {description: The rebuild has started. Responses remain complete while it runs.}
        default: {$ref: '#/components/responses/Problem'}
  /metrics:
    get:
      tags: [operation]
      operationId: metrics
      summary: Get all metrics in the Prometheus text format 0.0.4. Owner only.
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
      summary: Get the signed-in account.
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
      summary: Create a browser session.
      description: |
        A session has its own secret, which the browser sends as a bearer token instead of the access token. It ends on
        sign-out, when the access token is renewed, or after 90 days without use.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token]
              properties:
                token: {type: string, minLength: 1, maxLength: 512, description: 'The access token, or the one-time code from a sign-in link.'}
      responses:
        '200':
          description: Signed in.
          content:
            application/json:
              schema:
                type: object
                required: [secret]
                properties:
                  secret: {type: string, description: The session secret. It is only returned here.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [session]
      operationId: signOut
      summary: End the current session.
      responses:
        '204':
          description: Signed out. Access tokens remain valid.
        default: {$ref: '#/components/responses/Problem'}
  /api/session/code:
    post:
      tags: [session]
      operationId: createCode
      summary: Create a one-time sign-in code. Requires the server's local key, which the `link` command uses.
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
      summary: List signed-in browsers, most recently used first.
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
      summary: End all sessions of the account. Takes effect in all processes within seconds.
      responses:
        '204':
          description: The sessions have ended.
        default: {$ref: '#/components/responses/Problem'}
  /api/sessions/{id}:
    delete:
      tags: [session]
      operationId: endSession
      summary: End a session. Takes effect in all processes within seconds.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204':
          description: The session has ended.
        default: {$ref: '#/components/responses/Problem'}
  /api/keys:
    get:
      tags: [session]
      operationId: listKeys
      summary: List read-only API keys, oldest first.
      responses:
        '200':
          description: The keys, without their secrets.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ApiKeys'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [session]
      operationId: createKey
      summary: Create a read-only API key for `/mcp` and for searching.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, kinds]
              properties:
                name: {type: string, minLength: 1, maxLength: 100, description: Unique within the account.}
                kinds: {type: array, minItems: 1, items: {$ref: '#/components/schemas/DataKind'}}
      responses:
        '201':
          description: The key. Only this response contains `key`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ApiKey'}
        default: {$ref: '#/components/responses/Problem'}
  /api/keys/{id}:
    delete:
      tags: [session]
      operationId: revokeApiKey
      summary: Revoke an API key. Takes effect at once in all processes.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204':
          description: The key is revoked.
        default: {$ref: '#/components/responses/Problem'}
  /api/summary:
    get:
      tags: [lake]
      operationId: summary
      summary: Get the number of points and features, with their time range and bounds.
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
      summary: Get a vector tile of points.
      description: |
        The layer `cells` contains points with the integer attribute `n`, the number of location points in the cell.
        From zoom 14, a feature also has `t` where known: the time of its first point in Unix seconds.
      parameters:
        - {name: z, in: path, required: true, description: Zoom level., schema: {type: integer, minimum: 0, maximum: 16}}
        - {name: x, in: path, required: true, description: 'Column, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {name: y, in: path, required: true, description: 'Row from the north, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The tile, gzip-compressed if the client accepts it.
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
      summary: Get a vector tile of routes.
      description: |
        The layer `ways` contains routes as lines. Journeys along the same route are merged into one centre line. The
        tolerance is about 30 metres from zoom 13, and about 5 pixels at lower zooms. The attributes are:

        - `n`: the number of journeys.
        - `mode`: the most common travel mode: `walk`, `run`, `cycle`, `car`, `bus`, `train`, `ferry` or `plane`.
        - `hue`: the colour of the town that the line is in, or that a long line leads to; 0 to 9 as in `/api/life`.
        - `thin`: true if all points were minutes apart, so that the line is approximate; otherwise absent.

        No line is drawn across a gap of more than 15 minutes. Flights are great circles between airports, up to zoom
        10.

        The layer `days` contains squares with the attribute `days`: the number of distinct days you were there. A
        square is about 45 metres wide from zoom 13, and 8 pixels at lower zooms.

        Filtering by period or place changes the counts, but not the position of the lines.
      parameters:
        - {name: z, in: path, required: true, description: 'Zoom level. For higher zooms, scale up the tiles of zoom 14.', schema: {type: integer, minimum: 0, maximum: 14}}
        - {name: x, in: path, required: true, description: 'Column, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {name: y, in: path, required: true, description: 'Row from the north, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - name: place
          in: query
          description: A place ID from `/api/places`. Includes only journeys that started or ended there, with all their moves.
          schema: {type: string}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The tile, gzip-compressed if the client accepts it.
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
      summary: List points in time order.
      parameters:
        - {$ref: '#/components/parameters/Box'}
        - {$ref: '#/components/parameters/Polygon'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: device, in: query, description: Only points from this device. Use an ID from `/api/devices`., schema: {type: string, pattern: '^[0-9a-fA-F]{1,16}$'}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 50000, default: 5000}}
        - {name: after, in: query, description: The `next` value of the previous page., schema: {type: string, maxLength: 256}}
        - name: as_of
          in: query
          description: A UTC date or timestamp. Includes only points from files that were imported by then and are still in the lake.
          schema: {type: string}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: A page of points.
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
      summary: List the days that have points, optionally within an area.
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
      summary: Get all points and features of one UTC day.
      description: Returns at most 100,000 points. If there are more, pass `fixes.next` as `after` to `/api/points`.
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
      summary: List the points nearest to a location, nearest first.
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
          description: Points with their distance in metres.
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
      summary: List items (stays, paths, places, notes, web visits and more) in time order. Items without a time come last.
      parameters:
        - {$ref: '#/components/parameters/Box'}
        - {$ref: '#/components/parameters/Polygon'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: kind, in: query, description: Only this kind., schema: {$ref: '#/components/schemas/Kind'}}
        - {name: order, in: query, description: Sort order., schema: {type: string, enum: [oldest, newest], default: oldest}}
        - {name: after, in: query, description: The `next` value of the previous page., schema: {type: string}}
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
      summary: List entries (emails, photos, notes, workouts, sleep and more), deduplicated across sources.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: zone, in: query, description: 'Time zone for all-day entries, and for times without a zone on days when your own zone is unknown.', schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: |
            All entries that overlap the period (at most 32 days), earliest first. If they do not fit in memory, the
            request fails with `too-many-entries`.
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
      summary: Get an entry with all its source records and the files that contain them.
      parameters:
        - {name: id, in: path, required: true, description: An ID from `/api/entries`., schema: {type: string}}
        - {name: zone, in: query, description: The time zone that was used to list the entry., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The entry with its source records, most informative first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Entry'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search:
    get:
      tags: [search]
      operationId: search
      security: [{bearer: []}, {apiKey: []}]
      summary: Search all records, places, trips and notes.
      description: Unknown parameters are refused. Responses are never cached.
      parameters:
        - name: q
          in: query
          description: |
            The query. Any word may match, a `"phrase"` must match, `-word` excludes and `word*` is a prefix. May be
            empty if there is a filter or `like`.
          schema: {type: string, maxLength: 4000}
        - {name: mode, in: query, description: 'By default, hybrid if the model knows the language of the query, otherwise words.', schema: {$ref: '#/components/schemas/SearchMode'}}
        - {name: parse, in: query, description: 'Whether to recognise filters in `q`, such as "in Tokyo 2019". By default, only without `mode`.', schema: {type: boolean}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 20}}
        - {$ref: '#/components/parameters/After'}
        - {name: sort, in: query, description: '`time` is the same as `newest`.', schema: {type: string, enum: [relevance, newest, oldest, time], default: relevance}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: zone, in: query, description: Time zone for dates in `q` and in the counts., schema: {type: string, default: UTC}}
        - {name: kind, in: query, description: 'Comma-separated kinds of results, such as `message`, or kinds of data, such as `web`.', schema: {type: string}}
        - {name: person, in: query, description: Part of a name or address., schema: {type: string}}
        - {name: place, in: query, description: 'A country, region, town or named place where you were at the time.', schema: {type: string}}
        - {name: like, in: query, description: 'The ID of a result, to find similar ones.', schema: {type: string}}
        - {name: days, in: query, description: Whether to add `counts.days`., schema: {type: boolean, default: false}}
      responses:
        '200': {$ref: '#/components/responses/SearchResults'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [search]
      operationId: searchWithBody
      security: [{bearer: []}, {apiKey: []}]
      summary: Search with the parameters in a JSON body, which keeps them out of URLs and proxy logs.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: The parameters of `GET /api/search`. `kind` may also be an array.
            example: {q: hotel booking, kind: [mail], limit: 5}
      responses:
        '200': {$ref: '#/components/responses/SearchResults'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search/record:
    get:
      tags: [search]
      operationId: searchRecord
      security: [{bearer: []}, {apiKey: []}]
      summary: Get the whole text of a search result.
      parameters:
        - {name: id, in: query, required: true, description: The ID of a result., schema: {type: string}}
      responses:
        '200':
          description: The record.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SearchRecord'}
        default: {$ref: '#/components/responses/Problem'}
  /api/mail/threads:
    get:
      tags: [mail]
      operationId: mailThreads
      summary: List email threads, newest first.
      description: A thread is listed if one of its emails meets all filters, at the time of the newest such email.
      parameters:
        - {name: label, in: query, description: 'A Gmail label.', schema: {type: string}}
        - {name: person, in: query, description: 'An email address, or the ID of a contact.', schema: {type: string}}
        - {name: from, in: query, description: 'A UTC date or a timestamp.', schema: {type: string}}
        - {name: to, in: query, description: 'The exclusive end of the period.', schema: {type: string}}
        - {name: after, in: query, description: 'The `next` of the previous page.', schema: {type: string}}
        - {name: limit, in: query, description: 'The number of threads.', schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
      responses:
        '200':
          description: A page of threads.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MailThreads'}
        default: {$ref: '#/components/responses/Problem'}
  /api/mail/threads/{id}:
    get:
      tags: [mail]
      operationId: mailThread
      summary: Get the thread of an email, oldest first.
      description: A long thread is returned in pages of 100 emails.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of an email, from a thread, an entry or a search result.', schema: {type: string}}
      responses:
        '200':
          description: The page that holds the email.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MailThread'}
        default: {$ref: '#/components/responses/Problem'}
  /api/mail/labels:
    get:
      tags: [mail]
      operationId: mailLabels
      summary: List the labels of emails.
      responses:
        '200':
          description: The labels in alphabetical order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MailLabels'}
        default: {$ref: '#/components/responses/Problem'}
  /api/mail/messages/{id}:
    get:
      tags: [mail]
      operationId: mailMessage
      summary: Get the sanitised and masked content of an email.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of an email, from a thread, an entry or a search result.', schema: {type: string}}
      responses:
        '200':
          description: The content, or the stored text if the original is unavailable.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MailContent'}
        default: {$ref: '#/components/responses/Problem'}
  /api/mail/messages/{id}/original:
    get:
      tags: [mail]
      operationId: mailOriginal
      summary: Download an email as an .eml file. Secrets are not masked.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of an email, from a thread, an entry or a search result.', schema: {type: string}}
      responses:
        '200':
          description: The email.
          content:
            'message/rfc822':
              schema: {type: string, format: binary}
        default: {$ref: '#/components/responses/Problem'}
  /api/mail/messages/{id}/parts/{part}:
    get:
      tags: [mail]
      operationId: mailPart
      summary: Download an attachment or inline image. Secrets are not masked.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of an email, from a thread, an entry or a search result.', schema: {type: string}}
        - {name: part, in: path, required: true, description: The `part` of an attachment., schema: {type: integer, minimum: 0}}
      responses:
        '200':
          description: The file, as a detected raster image type or application/octet-stream.
          content:
            '*/*':
              schema: {type: string, format: binary}
        default: {$ref: '#/components/responses/Problem'}
  /api/people:
    get:
      tags: [mail]
      operationId: people
      summary: List contacts by name. Cards of the same person are merged.
      parameters:
        - {name: q, in: query, description: 'Words that the names, addresses or details must contain.', schema: {type: string}}
        - {name: offset, in: query, description: 'The number of contacts to skip.', schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, description: 'The number of contacts.', schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
      responses:
        '200':
          description: A page of contacts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/People'}
        default: {$ref: '#/components/responses/Problem'}
  /api/people/{id}:
    get:
      tags: [mail]
      operationId: person
      summary: Get a person with shared appointments, newest first.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a contact, or an email address.', schema: {type: string}}
        - {name: offset, in: query, description: 'The number of appointments to skip.', schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, description: 'The number of appointments.', schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
      responses:
        '200':
          description: The person.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Person'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search/status:
    get:
      tags: [search]
      operationId: searchStatus
      security: [{bearer: []}, {apiKey: []}]
      summary: Get the progress of indexing.
      description: An API key gets no counts and no error details, and each `pending` is 0 or 1.
      responses:
        '200': {$ref: '#/components/responses/SearchStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search/settings:
    put:
      tags: [search]
      operationId: configureSearch
      summary: Turn search by meaning on or off for the account. Stored embeddings are kept.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [meaning]
              properties:
                meaning: {type: boolean}
      responses:
        '200': {$ref: '#/components/responses/SearchStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /mcp:
    post:
      tags: [search]
      operationId: mcp
      security: [{bearer: []}, {apiKey: []}]
      summary: Send a message to the Model Context Protocol server (stateless Streamable HTTP).
      description: '`tools/list` describes the tools. Other HTTP methods get 405.'
      parameters:
        - {name: MCP-Protocol-Version, in: header, description: The version agreed by `initialize`., schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, description: One JSON-RPC 2.0 request or notification.}
            example: {jsonrpc: '2.0', id: 1, method: tools/list}
      responses:
        '200':
          description: The JSON-RPC response.
          content:
            application/json:
              schema: {type: object}
        '202': {description: The notification was accepted.}
        '400':
          description: A JSON-RPC error for a malformed message or an unsupported protocol version.
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Problem'}
  /api/stays:
    get:
      tags: [life]
      operationId: stays
      summary: List stays, derived from the points of the device you carried and from the stays that sources report.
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
          description: Stays that overlap the period, earliest first.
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
      summary: List moves. A move does not need a stay before or after it.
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
          description: Moves that overlap the period, earliest first.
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
      summary: List local days with their stays, moves and gaps. A day starts at midnight at your location.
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
          description: Days with data, earliest first. `from` and `to` are dates.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Diary'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/unassigned:
    get:
      tags: [life]
      operationId: unassigned
      summary: List local days that have points but no stay or move, and are therefore not in the diary.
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
          description: The days, earliest first. `from` and `to` are dates.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Unassigned'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/nights:
    get:
      tags: [life]
      operationId: nights
      summary: List the town of each night, which is where you spent the most time between midnight and 06:00.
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
          description: Nights, earliest first, each dated by the morning on which it ends.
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
      summary: List trips, which are consecutive nights away from home, with their towns in order.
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
          description: Trips that overlap the period, earliest first.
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
      summary: Get an overview of your whole history.
      description: The town of each night, homes, trips, countries and years, as shown on the start page of the web interface.
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The overview.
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
      summary: List distances, trips and countries by year. A country counts after 30 minutes there, except for flight transfers.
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
          description: Years that overlap the period, earliest first.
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
      summary: List places that have a stay.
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
          description: Places with a stay around the period, by time spent, longest first.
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
      summary: Get a place with all its visits.
      parameters:
        - {name: id, in: path, required: true, description: An ID from `/api/places`., schema: {type: string}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The place. An unknown ID returns 404.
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
      summary: List the ten most visited unnamed places. To name them, send corrections in one request.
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
          description: The places, most visited first.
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
      summary: List the stays and moves that sources report, with whether each is shown and why.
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
          description: Reported stays and moves that overlap the period, earliest first.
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
      summary: List the rules that decide how reported stays and moves are used.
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
          description: The rules, in evaluation order.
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
      summary: List which device you carried, by period.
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
          description: Ranges of days, earliest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Carried'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/notes:
    get:
      tags: [life]
      operationId: notes
      summary: List notes on days, places and trips. Write them with the `set-note` correction.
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
          description: Notes on the days and trips in the period and on all places, oldest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Notes'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/outliers:
    get:
      tags: [life]
      operationId: outliers
      summary: List points that are stored but ignored for stays, moves and distances, with the reason.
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
          description: Runs of consecutive ignored points that overlap the period, earliest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Outliers'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/corrections:
    get:
      tags: [life]
      operationId: corrections
      summary: List corrections, newest first.
      parameters:
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Format'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Corrections that have not been undone.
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
      summary: Add corrections. They apply immediately and survive later imports and undone imports.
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
          description: All corrections were stored and applied atomically.
          content:
            application/json:
              schema:
                type: object
                required: [ids]
                properties:
                  ids: {type: array, items: {type: string, format: uuid}}
                  deleted: {$ref: '#/components/schemas/Deletion'}
              example: {"ids": ["92db5ab5-4ea0-2043-a91b-fc9239feae8e"]}
        default: {$ref: '#/components/responses/Problem'}
  /api/deletions/preview:
    get:
      tags: [life]
      operationId: previewDeletion
      summary: Preview a `delete` correction without changing anything.
      parameters:
        - {name: start, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: end, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: originals, in: query, schema: {$ref: '#/components/schemas/OriginalsPolicy'}}
        - {name: zone, in: query, description: The time zone to use in the result., schema: {type: string}}
      responses:
        '200':
          description: The counts and the affected files.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Deletion'}
        default: {$ref: '#/components/responses/Problem'}
  /api/deletions/zone:
    get:
      tags: [life]
      operationId: zoneOfDeletion
      summary: Get the time zone you were in at a local time, for converting it to the timestamps of a deletion.
      parameters:
        - {name: time, in: query, required: true, description: 'Local time without an offset, such as `2019-10-12T18:30`.', schema: {type: string}}
      responses:
        '200':
          description: The time zone of the nearest point in time, or null if there is none within about a day.
          content:
            application/json:
              schema:
                type: object
                required: [zone]
                properties:
                  zone: {type: [string, 'null']}
              example: {"zone": "Asia/Tokyo"}
        default: {$ref: '#/components/responses/Problem'}
  /api/corrections/{id}:
    delete:
      tags: [life]
      operationId: takeBack
      summary: Undo a correction.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204': {description: The correction was undone.}
        default: {$ref: '#/components/responses/Problem'}
  /api/entry-days:
    get:
      tags: [lake]
      operationId: entryDays
      summary: List the days that have entries.
      parameters:
        - {name: zone, in: query, description: Time zone of the days., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The days, newest first. A photo counts once; any other entry counts once per source.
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
  /api/photos:
    get:
      tags: [lake]
      operationId: photos
      summary: List photos and videos.
      description: |
        Each appears once, however many sidecars, album copies and edited copies it has. The list is updated when an
        import finishes. To page quickly, take the days of a page from `/api/photos/days` and skip only within them.
      parameters:
        - {$ref: '#/components/parameters/PhotoFrom'}
        - {$ref: '#/components/parameters/PhotoTo'}
        - {$ref: '#/components/parameters/PhotoBox'}
        - {$ref: '#/components/parameters/PhotoPlace'}
        - {name: undated, in: query, description: 'List the photos without a date instead, by name.', schema: {type: boolean, default: false}}
        - {name: order, in: query, schema: {type: string, enum: [newest, oldest], default: newest}}
        - {name: skip, in: query, schema: {type: integer, minimum: 0, maximum: 100000000, default: 0}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 200}}
        - {$ref: '#/components/parameters/PhotoZone'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: A page, ordered by day and time.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [photos, more]
                properties:
                  photos: {type: array, items: {$ref: '#/components/schemas/Photo'}}
                  more: {type: boolean, description: Whether another page follows.}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/photos/days:
    get:
      tags: [lake]
      operationId: photoDays
      summary: Count photos per day.
      parameters:
        - {$ref: '#/components/parameters/PhotoFrom'}
        - {$ref: '#/components/parameters/PhotoTo'}
        - {$ref: '#/components/parameters/PhotoBox'}
        - {$ref: '#/components/parameters/PhotoPlace'}
        - {$ref: '#/components/parameters/PhotoZone'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The days, newest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [days, undated, total]
                properties:
                  days:
                    type: array
                    items:
                      type: object
                      required: [day, count]
                      properties:
                        day: {type: string, format: date}
                        count: {type: integer}
                  undated: {type: integer, description: Always 0 for a period.}
                  total: {type: integer}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/photos/sample:
    get:
      tags: [lake]
      operationId: photoSample
      summary: Select dated photos at even steps.
      parameters:
        - {$ref: '#/components/parameters/PhotoFrom'}
        - {$ref: '#/components/parameters/PhotoTo'}
        - {$ref: '#/components/parameters/PhotoBox'}
        - {$ref: '#/components/parameters/PhotoPlace'}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 12}}
        - {$ref: '#/components/parameters/PhotoZone'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The selection, oldest first. It has photos without a file only if no photo has one.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [photos, total]
                properties:
                  photos: {type: array, items: {$ref: '#/components/schemas/Photo'}}
                  total: {type: integer, description: The number of dated photos that pass the filters.}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/photos/clusters:
    get:
      tags: [lake]
      operationId: photoClusters
      summary: Group photos by position.
      description: |
        Fails with `too-many-clusters` if there are more than 5000.
      parameters:
        - {$ref: '#/components/parameters/PhotoFrom'}
        - {$ref: '#/components/parameters/PhotoTo'}
        - {$ref: '#/components/parameters/PhotoBox'}
        - {$ref: '#/components/parameters/PhotoPlace'}
        - {name: zoom, in: query, description: 'A cluster covers an eighth of the width of a tile at this zoom.', schema: {type: integer, minimum: 0, maximum: 22, default: 0}}
        - {$ref: '#/components/parameters/PhotoZone'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The clusters, largest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [clusters]
                properties:
                  clusters:
                    type: array
                    items:
                      type: object
                      required: [count, bbox, photo]
                      properties:
                        count: {type: integer}
                        bbox: {type: array, items: {type: number}, description: 'West, south, east and north.'}
                        photo: {$ref: '#/components/schemas/Photo'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/photos/{id}:
    get:
      tags: [lake]
      operationId: photo
      summary: Get one photo.
      description: |
        Fails with `photo-unknown` (404) if there is none.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a photo, entry, search result or file.', schema: {type: string}}
        - {$ref: '#/components/parameters/PhotoZone'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The photo, with its town.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Photo'
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/immich:
    get:
      tags: [imports]
      operationId: immichStatus
      summary: Get the Immich server and the state of its sync.
      description: Owner only. The API key is never returned.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImmichStatus'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [imports]
      operationId: connectImmich
      summary: Connect an Immich server and start a sync.
      description: Owner only. Fails with `immich-failed` (502) if the server cannot be reached or refuses the key.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url, apiKey]
              properties:
                url: {type: string, maxLength: 500}
                apiKey: {type: string, maxLength: 500}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImmichStatus'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [imports]
      operationId: disconnectImmich
      summary: Disconnect the Immich server.
      description: Owner only.
      parameters:
        - {name: remove, in: query, description: Also removes its photos from the lake., schema: {type: boolean, default: false}}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImmichStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/immich/sync:
    post:
      tags: [imports]
      operationId: syncImmich
      summary: Start a sync with Immich.
      description: Owner only. It runs in the background.
      parameters:
        - {name: full, in: query, description: 'Compares all assets, not only changed ones.', schema: {type: boolean, default: false}}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImmichStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/items/hide:
    post:
      tags: [lake]
      operationId: hideItems
      summary: Hide items until they are restored.
      description: |
        An ID stands for its whole entry. If any is unknown, the reply is `item-unknown` (404) and nothing changes.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ItemSelection'}
      responses:
        '200':
          description: The change is committed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemOutcome'}
        default: {$ref: '#/components/responses/Problem'}
  /api/items/delete:
    post:
      tags: [lake]
      operationId: deleteItems
      summary: Permanently delete items.
      description: |
        Later imports skip them. The reply names the imported files that contain them.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ItemDeletion'}
      responses:
        '200':
          description: The change is committed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemOutcome'}
        default: {$ref: '#/components/responses/Problem'}
  /api/items/restore:
    post:
      tags: [lake]
      operationId: restoreItems
      summary: Restore hidden items.
      description: |
        A deleted item is not restored, but the next import of its file adds it again.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ItemSelection'}
      responses:
        '200':
          description: The change is committed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemOutcome'}
        default: {$ref: '#/components/responses/Problem'}
  /api/items/removed:
    get:
      tags: [lake]
      operationId: removedItems
      summary: List the hidden and deleted items, the latest first.
      parameters:
        - {name: offset, in: query, description: How many to skip., schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, description: The page size., schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                required: [items, total]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/RemovedItem'}}
                  total: {type: integer}
        default: {$ref: '#/components/responses/Problem'}
  /api/media/status:
    get:
      tags: [lake]
      operationId: mediaStatus
      summary: Get the progress of locating, copying and thumbnails.
      description: This work runs in the background after each import.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MediaStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/media/copy:
    post:
      tags: [lake]
      operationId: confirmMediaCopy
      summary: Confirm the copies that are waiting.
      description: More than 1 GB is copied out of archives only after this request.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MediaStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/media/scan:
    post:
      tags: [lake]
      operationId: scanMedia
      summary: Scan all imports again.
      description: Also retries the copies and thumbnails that failed.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MediaStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/media/{id}:
    get:
      tags: [lake]
      operationId: mediaFile
      summary: Describe the file of a photo, video, sound or email, and get links to it.
      description: Fails with `media-unknown` or `media-pending` (404) if no file is known.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a photo, entry or search result.', schema: {type: string}}
      responses:
        '200':
          description: The file.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MediaFile'}
        default: {$ref: '#/components/responses/Problem'}
  /api/media/{id}/thumbnail:
    get:
      tags: [lake]
      operationId: mediaThumbnail
      summary: Get an upright JPEG of a photo or video, without metadata.
      description: The `code` of a problem says why there is none; see docs/media.md.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a photo, entry or search result.', schema: {type: string}}
        - {name: size, in: query, description: 'The longest side. 256 is for grids, and has 316 pixels.', schema: {type: integer, enum: [256, 1024, 2048], default: 256}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The thumbnail.
          content:
            image/jpeg: {}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/media/{id}/original:
    get:
      tags: [lake]
      operationId: mediaOriginal
      summary: Get the file, or a range of it.
      description: A file from a deleted period has no metadata. An email is not masked.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a photo, entry or search result.', schema: {type: string}}
        - {name: link, in: query, description: 'Authorises the request in place of the header.', schema: {type: string}}
        - {name: download, in: query, description: 'Send it as an attachment.', schema: {type: boolean, default: false}}
        - {name: Range, in: header, schema: {type: string}}
      responses:
        '200':
          description: The file.
          content:
            '*/*': {}
        '206':
          description: The range.
          content:
            '*/*': {}
        default: {$ref: '#/components/responses/Problem'}
  /api/histogram:
    get:
      tags: [lake]
      operationId: histogram
      summary: Count points per month or day.
      parameters:
        - {name: by, in: query, schema: {type: string, enum: [month, day], default: month}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The months or days, ascending. Empty ones are omitted.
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
      summary: List all devices.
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
      summary: List sources with their number of points and time range.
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
  /api/vitals:
    get:
      tags: [lake]
      operationId: vitalKinds
      summary: List the kinds of health data.
      parameters:
        - {name: zone, in: query, description: Time zone of days on which the user's own is unknown., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The measured kinds, `sleep` and `workout`, if they have data.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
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
                      required: [kind, first, last]
                      properties:
                        kind: {type: string}
                        first: {type: string, format: date}
                        last: {type: string, format: date}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/vitals/days:
    get:
      tags: [lake]
      operationId: vitalDays
      summary: List the local days that have measurements.
      parameters:
        - {name: zone, in: query, description: Time zone of days on which the user's own is unknown., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The days, newest first.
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
                  days: {type: array, items: {type: string, format: date}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/vitals/series:
    get:
      tags: [lake]
      operationId: vitalSeries
      summary: Get health data by local day, month or year, with overlapping sources counted once.
      parameters:
        - {name: kind, in: query, description: 'A kind of `/api/series`, or `sleep`. Default: all.', schema: {type: string, example: steps}}
        - {name: by, in: query, schema: {type: string, enum: [day, month, year], default: day}}
        - {name: from, in: query, description: The first local day., schema: {type: string, format: date}}
        - {name: to, in: query, description: The day after the last one., schema: {type: string, format: date}}
        - {name: zone, in: query, description: Time zone of days on which the user's own is unknown., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The series that have data. Days, months and years without data are left out.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [series]
                properties:
                  series:
                    type: array
                    items:
                      type: object
                      required: [kind, unit, points]
                      properties:
                        kind: {type: string}
                        unit: {type: string}
                        points:
                          type: array
                          items:
                            type: object
                            required: [date, days, value, min, max]
                            properties:
                              date: {type: string, format: date, description: 'The day, or the first day of the month or year.'}
                              days: {type: integer, description: Days with data.}
                              value: {type: number, description: 'The day''s total or mean, averaged over the days with data.'}
                              min: {type: number, description: The lowest daily total or measurement.}
                              max: {type: number, description: The highest daily total or measurement.}
                              total: {type: number, description: Only for counters and sleep.}
                              inBedDays: {type: integer, description: Days that count time in bed because no sleep was recorded.}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/vitals/workouts:
    get:
      tags: [lake]
      operationId: workouts
      summary: List the workouts that start in a period, newest first.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 20}}
        - {name: after, in: query, description: The `next` value of the previous page., schema: {type: string, maxLength: 256}}
        - {name: zone, in: query, description: Time zone of days on which the user's own is unknown., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: One page. A workout that several sources recorded is listed once.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [workouts]
                properties:
                  workouts: {type: array, items: {$ref: '#/components/schemas/Entry'}}
                  next: {type: string}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/series:
    get:
      tags: [lake]
      operationId: series
      summary: Get measurements of one kind by source, either aggregated or raw (up to 31 days).
      parameters:
        - {name: kind, in: query, required: true, schema: {type: string, enum: [heart_rate, resting_heart_rate, heart_rate_variability, cadence, steps, distance, floors, active_energy, resting_energy, total_energy, speed, altitude, power, weight, height, body_fat, body_temperature, blood_oxygen, systolic_pressure, diastolic_pressure, blood_glucose, respiration, battery, temperature]}}
        - {name: by, in: query, description: Aggregation interval. `none` returns every measurement., schema: {type: string, enum: [none, minute, quarter, hour, day], default: day}}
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
      summary: List imports, newest first.
      responses:
        '200':
          description: The import reports.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Imports'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [imports]
      operationId: startImport
      summary: Import uploaded files, or files on the server.
      description: |
        Uploaded files are verified first: `upload-damaged` (422) if the SHA-256 differs, `upload-incomplete` (409) if
        `bytes` is set and fewer were received. `paths` requires the server's local key (`local-key-needed`, 403).
        A path can also be the `s3://` or `gs://` URL of an object or a prefix, which the server reads with its own
        credentials. With 202, uploaded files are durable in the store of originals. `storage-away` (503) means that
        the store or bucket cannot be used; the uploads are kept, so repeat the request later.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HandedIn'}
      responses:
        '202':
          description: The import is queued. Follow its progress at its URL or over the WebSocket.
          headers:
            Location: {description: URL of the import., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/sample:
    post:
      tags: [imports]
      operationId: startSample
      summary: Import eleven years of sample data.
      responses:
        '202':
          description: The import is queued.
          headers:
            Location: {description: URL of the import., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Started'}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/rereadable:
    get:
      tags: [imports]
      operationId: rereadable
      summary: List imports whose files may yield more data if re-read by this version.
      responses:
        '200':
          description: The imports.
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
      summary: Get an import report.
      responses:
        '200':
          description: The import report.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ledger'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [imports]
      operationId: undoImport
      summary: Undo an import. Removes only the records that no other file contains.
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
      summary: Cancel a running import in any process. Records committed so far are kept.
      responses:
        '204':
          description: Cancelled. If the import runs in another process, it stops within a few seconds.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}/pause:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    post:
      tags: [imports]
      operationId: pauseImport
      summary: Pause an import until it is resumed, even across restarts.
      responses:
        '204':
          description: Paused. If the import runs in another process, it stops within a few seconds.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}/resume:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    post:
      tags: [imports]
      operationId: resumeImport
      summary: Resume a paused import.
      responses:
        '204':
          description: The import resumes within a few seconds.
          headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}/kinds/{kind}:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
      - {$ref: '#/components/parameters/Kind'}
    delete:
      tags: [imports]
      operationId: removeKindOfImport
      summary: Remove one kind of data from an import.
      description: |
        Records that other imports also contain are kept. `POST /api/imports/{id}/reread?with=…` restores the data as
        long as the original files are available. Fails with `import-running` (409) while the import is running.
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
      summary: Receive a message in any supported protocol, detected by content.
      security: [{deviceKey: []}]
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [receivers]
      operationId: postMessage
      summary: Receive a message in any supported protocol, detected by content.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [receivers]
      operationId: putMessage
      summary: Receive a message in any supported protocol, detected by content.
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
      summary: Receive a message, as `/in` does. Any path can follow the key.
      security: []
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [receivers]
      operationId: postMessageWithKey
      summary: Receive a message, as `/in` does. Any path can follow the key.
      security: []
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [receivers]
      operationId: putMessageWithKey
      summary: Receive a message, as `/in` does. Any path can follow the key.
      security: []
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/owntracks/points:
    post:
      tags: [receivers]
      operationId: postDawarichOwnTracks
      summary: Dawarich-compatible endpoint for OwnTracks.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/overland/batches:
    post:
      tags: [receivers]
      operationId: postDawarichOverland
      summary: Dawarich-compatible endpoint for Overland.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '201': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/traccar/points:
    post:
      tags: [receivers]
      operationId: postDawarichTraccar
      summary: Dawarich-compatible endpoint for Traccar Client.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/points:
    post:
      tags: [receivers]
      operationId: postDawarichPoints
      summary: Dawarich-compatible endpoint for the Dawarich apps.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /pub:
    post:
      tags: [receivers]
      operationId: postRecorder
      summary: OwnTracks Recorder-compatible endpoint.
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
      summary: Home Assistant-compatible webhook endpoint.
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
      summary: PhoneTrack-compatible endpoint for a point in the query string.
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
      summary: PhoneTrack-compatible endpoint for a point in the body.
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
      summary: PhoneTrack-compatible endpoint for multiple points.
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
      summary: PhoneTrack-compatible endpoints for other apps.
      security: []
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [receivers]
      operationId: postPhoneTrackApp
      summary: PhoneTrack-compatible endpoints for other apps.
      security: []
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/health:
    get:
      tags: [receivers]
      operationId: dawarichHealth
      summary: Health check that the Dawarich apps call before sending.
      security: []
      responses:
        '200':
          description: The `X-Dawarich-Response` header shows whether the request had a valid key.
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/stats:
    get:
      tags: [receivers]
      operationId: dawarichStats
      summary: Empty statistics, which the Dawarich integration for Home Assistant requires before sending.
      security: [{deviceKey: []}]
      responses:
        '200':
          description: All totals are 0, because a device key has no read access.
        default: {$ref: '#/components/responses/Problem'}
  /api/observations:
    post:
      tags: [receivers]
      operationId: pushObservations
      summary: Store points and measurements, with a result for each record.
      description: At most 10,000 records and 8 MB (413), uncompressed or compressed with gzip or zstd.
      security: [{deviceKey: []}, {bearer: []}]
      parameters:
        - name: Idempotency-Key
          in: header
          description: |
            A request repeated within a day is not counted again. The same key with a different body fails with
            `idempotency-key-reused` (422).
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
          description: The request is committed. Rejected records are in quarantine.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Verdicts'}
        default: {$ref: '#/components/responses/Problem'}
  /api/live/mappings/preview:
    post:
      tags: [devices]
      operationId: previewMapping
      summary: Preview a mapping on an example message. If no mapping is given, one is suggested.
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
          description: The example's values and its first 20 records after mapping. Nothing is stored.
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
      summary: List live devices, oldest first.
      responses:
        '200':
          description: The devices with their latest state.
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
          description: The device with its key. The key is only returned here.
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
      summary: Get a device.
      responses:
        '200':
          description: The device with its latest state.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LiveDevice'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      tags: [devices]
      operationId: changeDevice
      summary: Update a device. Omitted fields are unchanged.
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeviceProfile'}
      responses:
        '200':
          description: The updated device.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LiveDevice'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [devices]
      operationId: removeDevice
      summary: Remove a device, its key and any devices that send through it.
      parameters:
        - {name: forget, in: query, description: Whether to also delete all data that it has sent., schema: {type: boolean, default: false}}
      responses:
        '200':
          description: The device was removed.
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
      summary: Create a new device key. The old key stops working.
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewKey'}
      responses:
        '201':
          description: The device with its key. The key is only returned here.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeviceWithKey'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [devices]
      operationId: revokeKey
      summary: Revoke a device key. The device's data is kept.
      responses:
        '200':
          description: The updated device.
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
      summary: List a device's daily logs with their record counts, newest first.
      parameters:
        - {name: before, in: query, schema: {type: string, format: date}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200':
          description: The logs, including everything acknowledged so far.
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
      summary: Delete the data that a device sent on one day.
      responses:
        '200':
          description: Deleted. Records that the device also sent on another day are kept.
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
      summary: List the rejected records of a daily log, newest first.
      parameters:
        - {name: offset, in: query, schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200':
          description: A page of rejected records.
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
      summary: Re-read a device's rejected messages with its current settings.
      responses:
        '200':
          description: The messages were re-read.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Recovered'}
        default: {$ref: '#/components/responses/Problem'}
  /setup/{key}/lake.properties:
    get:
      tags: [devices]
      operationId: gpsLoggerProfile
      summary: Get a GPSLogger profile that sends with this key. Does not reveal whether the key is valid.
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
      summary: List watched folders, whose new files are imported automatically.
      responses:
        '200': {$ref: '#/components/responses/Folders'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [imports]
      operationId: watchFolder
      summary: Start watching a folder on the server.
      description: |
        The path can also be the `s3://` or `gs://` URL of a prefix.
        Existing files are not imported. Like all requests with paths, this requires the server's local key
        (`local-key-needed`, 403).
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
      summary: Stop watching a folder. Imported data is kept.
      parameters:
        - {name: path, in: query, required: true, description: 'The folder''s path, as listed.', schema: {type: string}}
      responses:
        '200': {$ref: '#/components/responses/Folders'}
        default: {$ref: '#/components/responses/Problem'}
  /api/events:
    get:
      tags: [events]
      operationId: subscribe
      summary: Stream points, finished imports and changed days, as Server-Sent Events or over a WebSocket.
      description: |
        The first message is `hello`, and a `heartbeat` follows every 15 seconds. Every message has an ID from which the
        stream can be resumed. `gap` means that the requested ID is not in the event log. `device` and `bbox` filter
        `position` events only.
      parameters:
        - name: type
          in: query
          description: 'Comma-separated event types: `position`, `import`, `days`. Default: all, or `position` if `device` or `bbox` is set.'
          schema: {type: string}
        - {name: device, in: query, description: Comma-separated IDs of live devices., schema: {type: string}}
        - $ref: '#/components/parameters/Box'
        - {name: after, in: query, description: The last event ID received. Use 0 for all retained events., schema: {type: integer, minimum: 0}}
        - {name: Last-Event-ID, in: header, description: Overrides `after`., schema: {type: integer, minimum: 0}}
      responses:
        '101':
          description: Upgraded to a WebSocket, with one `Event` per text frame.
        '200':
          description: An endless stream with one event per `data` field.
          content:
            text/event-stream:
              schema: {$ref: '#/components/schemas/Event'}
        default: {$ref: '#/components/responses/Problem'}
  /api/webhooks:
    get:
      tags: [events]
      operationId: listWebhooks
      summary: List webhooks with their delivery status.
      responses:
        '200':
          description: The webhooks, oldest first.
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
      summary: Create a webhook. Events are signed as Standard Webhooks and delivered in order, at least once.
      description: The filters are the same as for `/api/events`. Only the owner can use a private address (`address-forbidden`, 403).
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url]
              additionalProperties: false
              properties:
                url: {type: string, description: A user name and password in the URL are sent as Basic authentication.}
                type: {type: array, items: {type: string, enum: [position, import, days]}}
                device: {type: array, items: {type: string}}
                bbox: {type: array, items: {type: number}, description: 'West, south, east, north.'}
      responses:
        '201':
          description: The webhook with its secret. The secret is only returned here.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
        default: {$ref: '#/components/responses/Problem'}
  /api/webhooks/{id}:
    delete:
      tags: [events]
      operationId: removeWebhook
      summary: Delete a webhook.
      parameters:
        - {name: id, in: path, required: true, description: 'The folder''s path, as listed.', schema: {type: string, format: uuid}}
      responses:
        '204':
          description: The device was removed.
        default: {$ref: '#/components/responses/Problem'}
  /api/webhooks/{id}/test:
    post:
      tags: [events]
      operationId: testWebhook
      summary: Send a signed test event. If it succeeds, pending events are delivered immediately.
      parameters:
        - {name: id, in: path, required: true, description: 'The folder''s path, as listed.', schema: {type: string, format: uuid}}
      responses:
        '200':
          description: The webhook, with the result in `last`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Webhook'}
        default: {$ref: '#/components/responses/Problem'}
  /api/kinds:
    get:
      tags: [imports]
      operationId: listKinds
      summary: List the kinds of data that an import can skip, and what each includes.
      responses:
        '200':
          description: The kinds of data, which are the same for all accounts.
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
                        observations: {type: array, items: {type: string}, description: The record kinds that it includes.}
        default: {$ref: '#/components/responses/Problem'}
  /api/kinds/{kind}:
    parameters:
      - {$ref: '#/components/parameters/Kind'}
    delete:
      tags: [imports]
      operationId: removeKind
      summary: Remove one kind of data from all imports.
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
      summary: Re-read the original files of an import.
      description: |
        A new import reads the files with the current readers and replaces the earlier import when it finishes. Fails
        with `originals-missing` (409) if the location of the files is no longer known.
      parameters:
        - name: acceptFewer
          in: query
          description: Whether to accept the new result even if it has fewer records than the earlier one.
          schema: {type: boolean, default: false}
        - name: with
          in: query
          description: Comma-separated kinds of data that were skipped or removed and should now be imported.
          schema: {type: string}
        - {name: zone, in: query, schema: {$ref: '#/components/schemas/ReadZone'}}
        - {name: dateOrder, in: query, schema: {$ref: '#/components/schemas/ReadDateOrder'}}
        - {name: encoding, in: query, schema: {$ref: '#/components/schemas/ReadEncoding'}}
        - name: path
          in: query
          description: Applies `zone`, `dateOrder` and `encoding` only to the file with this path in the import report.
          schema: {type: string}
      responses:
        '202':
          description: The import is queued.
          headers:
            Location: {description: URL of the new import., schema: {type: string}}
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
      summary: List the rejected records of an import.
      parameters:
        - {name: path, in: query, description: Only records from this file., schema: {type: string}}
        - {name: offset, in: query, schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200':
          description: A page of rejected records.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rejects'}
        default: {$ref: '#/components/responses/Problem'}
  /api/cluster:
    get:
      tags: [operation]
      operationId: showCluster
      summary: Get the roles, quorum, lag, slots and archive of the cluster. Owner only.
      responses:
        '200':
          description: The cluster as this host sees it. A lake on a single machine has only the field clustered.
          content:
            application/json:
              schema:
                type: object
                required: [clustered]
                properties:
                  clustered: {type: boolean}
                  name: {type: string}
                  state: {type: string, enum: [healthy, degraded, read_only, unavailable]}
                  paused: {type: boolean, description: Whether automatic failover is paused.}
                  primary: {type: [string, 'null']}
                  durability: {type: string, enum: [quorum, available, asynchronous]}
                  quorum:
                    type: object
                    properties:
                      required: {type: integer, description: The copies that a write needs.}
                      copies: {type: integer, description: The primary and the standbys that receive its changes.}
                  etcd:
                    type: object
                    properties:
                      members: {type: integer}
                      up: {type: integer}
                  nodes:
                    type: array
                    items:
                      type: object
                      properties:
                        name: {type: string}
                        address: {type: string}
                        role: {type: string, enum: [primary, sync_standby, standby, not_replicating, unreachable, none]}
                        state: {type: string, description: 'What Patroni reports, such as running.'}
                        timeline: {type: [integer, 'null']}
                        lag_bytes: {type: [integer, 'null']}
                        etcd: {type: string, enum: [up, no_majority, down, none]}
                        redis: {type: string, enum: [primary, replica, down, none]}
                  slots:
                    type: array
                    items:
                      type: object
                      properties:
                        name: {type: string}
                        active: {type: boolean}
                        retained_bytes: {type: integer}
                  archive:
                    type: [object, 'null']
                    description: Null if archiving is off or there is no primary.
                    properties:
                      age_seconds: {type: [integer, 'null']}
                      waiting: {type: integer, description: Log segments that are not archived yet.}
                      failing: {type: boolean}
                  problems:
                    type: array
                    description: The most serious first.
                    items:
                      type: object
                      properties:
                        code: {type: string}
                        subject: {type: string, description: 'The host, slot or parameter, or empty.'}
                        message: {type: string}
              example: {"clustered": false}
        default: {$ref: '#/components/responses/Problem'}
  /api/pipeline:
    get:
      tags: [operation]
      operationId: showPipeline
      summary: Get the rate, queue, latency and rejects of every ingestion stage, with their history.
      description: |
        For the owner only. `recent` covers this process; `history` and `total` cover all processes that use its data
        folder. It works while the database is unavailable, if the caller can be authenticated.
      parameters:
        - name: period
          in: query
          description: The last hour or day by the minute, or the last 30 days by the hour.
          schema: {type: string, enum: [hour, day, month], default: hour}
      responses:
        '200':
          description: The stages of imports, then those of live data, each in order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pipeline'}
        default: {$ref: '#/components/responses/Problem'}
  /api/indexes:
    get:
      tags: [operation]
      operationId: listIndexes
      summary: List all indexes with their purpose, size, use, bloat, status and backlog. Owner only.
      responses:
        '200':
          description: The indexes, from the catalogue and the statistics. Nothing is verified.
          content:
            application/json:
              schema:
                type: object
                required: [indexes, findings, statistics_since, running, job]
                properties:
                  indexes: {type: array, items: {$ref: '#/components/schemas/Index'}}
                  findings:
                    type: array
                    description: What the catalogue shows now, and the unresolved findings of this process's checks and advice.
                    items: {$ref: '#/components/schemas/IndexFinding'}
                  statistics_since: {type: string, format: date-time, description: When PostgreSQL began to count scans.}
                  running:
                    description: The work of a job in any process.
                    oneOf: [{$ref: '#/components/schemas/IndexProgress'}, {type: 'null'}]
                  job:
                    description: This process's latest job.
                    oneOf: [{$ref: '#/components/schemas/IndexJob'}, {type: 'null'}]
        default: {$ref: '#/components/responses/Problem'}
  /api/indexes/jobs:
    post:
      tags: [operation]
      operationId: startIndexJob
      summary: Start a check, advice, or a rebuild, addition or removal of indexes. Owner only.
      description: One job runs at a time across all processes. Another one gets 409, as does dropping a required index.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [action]
              additionalProperties: false
              properties:
                action: {type: string, enum: [check, advise, rebuild, add, drop]}
                indexes: {type: array, items: {type: string}, description: Their names. A check without names covers all; advice takes none.}
                all: {type: boolean, description: Whether a rebuild covers all indexes.}
      responses:
        '202':
          description: The job has started. Its URL is in the Location header.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IndexJob'}
        default: {$ref: '#/components/responses/Problem'}
  /api/indexes/jobs/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    get:
      tags: [operation]
      operationId: showIndexJob
      summary: Get one of this process's last 20 index jobs. Owner only.
      responses:
        '200':
          description: The job.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IndexJob'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [operation]
      operationId: cancelIndexJob
      summary: Ask an index job to stop. Owner only.
      responses:
        '200':
          description: The job, which may still be running.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IndexJob'}
        default: {$ref: '#/components/responses/Problem'}
  /api/alerts:
    get:
      tags: [operation]
      operationId: listAlerts
      summary: List active and recently resolved alerts, the rules and the receivers. Owner only.
      responses:
        '200':
          description: The alerts. This also works while the database is down.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlertOverview'}
        default: {$ref: '#/components/responses/Problem'}
  /api/alerts/check:
    post:
      tags: [operation]
      operationId: checkAlerts
      summary: Evaluate all rules now. Owner only.
      responses:
        '200':
          description: The alerts afterwards.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlertOverview'}
        default: {$ref: '#/components/responses/Problem'}
  /api/alerts/{id}/mute:
    parameters:
      - {name: id, in: path, required: true, description: The ID of an active alert., schema: {type: string, format: uuid}}
    put:
      tags: [operation]
      operationId: muteAlert
      summary: Silence an alert for some minutes, or without them, dismiss it until it resolves. Owner only.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                minutes: {type: integer, minimum: 1, maximum: 525600}
      responses:
        '200':
          description: The alert.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Alert'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [operation]
      operationId: unmuteAlert
      summary: Undo the dismissal or silence of an alert. Owner only.
      responses:
        '200':
          description: The alert.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Alert'}
        default: {$ref: '#/components/responses/Problem'}
  /api/alerts/rules/{rule}:
    patch:
      tags: [operation]
      operationId: changeAlertRule
      summary: Turn a rule on or off, or change its threshold. Owner only.
      parameters:
        - {name: rule, in: path, required: true, description: 'The rule, such as device-silent.', schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                enabled: {type: boolean}
                threshold: {type: integer, description: In the rule's unit.}
      responses:
        '200':
          description: The rule.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlertRule'}
        default: {$ref: '#/components/responses/Problem'}
  /api/alerts/receivers/{name}/test:
    post:
      tags: [operation]
      operationId: testAlertReceiver
      summary: Send a test notification to a configured receiver. Owner only.
      parameters:
        - {name: name, in: path, required: true, description: The receiver., schema: {type: string, enum: [ntfy, email, webhook]}}
      responses:
        '200':
          description: The receiver, with the result in `last`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlertReceiver'}
        default: {$ref: '#/components/responses/Problem'}
  /api/traces:
    get:
      tags: [operation]
      operationId: listTraces
      summary: List the recent slow requests, failed requests and imports of this process. Owner only.
      responses:
        '200':
          description: The kept traces, newest first.
          content:
            application/json:
              schema:
                type: object
                required: [enabled, slow_millis, traces]
                properties:
                  enabled: {type: boolean}
                  slow_millis: {type: integer, description: The duration from which a request is kept.}
                  traces:
                    type: array
                    items: {$ref: '#/components/schemas/Trace'}
        default: {$ref: '#/components/responses/Problem'}
  /api/traces/{id}:
    get:
      tags: [operation]
      operationId: showTrace
      summary: Get a trace with its spans. Owner only.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: The trace.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Trace'}
        default: {$ref: '#/components/responses/Problem'}
  /api/log-level:
    get:
      tags: [operation]
      operationId: showLogLevel
      summary: Get the log level of this process. Owner only.
      responses:
        '200':
          description: The level.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LogLevel'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [operation]
      operationId: setLogLevel
      summary: Change the log level of this process until it restarts. Owner only.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LogLevel'}
      responses:
        '200':
          description: The new level.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LogLevel'}
        default: {$ref: '#/components/responses/Problem'}
  /api/profile:
    post:
      tags: [operation]
      operationId: recordProfile
      summary: Profile this process with Java Flight Recorder. Owner only.
      description: The response starts when the recording ends. During a recording, another request gets 409.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [seconds]
              properties:
                seconds: {type: integer, minimum: 1, maximum: 600}
      responses:
        '200':
          description: The recording, a JFR file.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        default: {$ref: '#/components/responses/Problem'}
  /api/cache:
    get:
      tags: [operation]
      operationId: showCache
      summary: Get the cache status. Owner only.
      responses:
        '200':
          description: A summary, the regions and the state of cache warming.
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
      summary: Change a cache region until the next restart. Cached results are kept if they fit the new size.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RegionChange'}
      responses:
        '200':
          description: The updated region.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CacheRegion'}
        default: {$ref: '#/components/responses/Problem'}
  /api/cache/warmer:
    patch:
      tags: [operation]
      operationId: switchWarmer
      summary: Turn cache warming on or off until the next restart.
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
          description: The updated state of cache warming.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CacheWarmer'}
        default: {$ref: '#/components/responses/Problem'}
  /api/cache/why:
    get:
      tags: [operation]
      operationId: explainCached
      summary: Explain why a query result is or is not cached.
      parameters:
        - name: path
          in: query
          required: true
          description: API path of the query, such as `/api/tiles/5/16/10.mvt` or `/api/days/2024-05-01`.
          schema: {type: string}
      responses:
        '200':
          description: The explanation and the cache events of the result, newest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CacheWhy'}
        default: {$ref: '#/components/responses/Problem'}
  /api/uploads:
    post:
      tags: [imports]
      operationId: beginUpload
      summary: Start a file upload.
      description: |
        The server computes the file's SHA-256 as the data arrives. An upload is deleted after 7 days without activity.
        `upload-too-large` (413) and `disk-full` (507) are reported before any data is sent. Only the account that
        started an upload can use its ID, and only on the same host.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BeginUpload'}
      responses:
        '201':
          description: The upload was created.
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
          The ID from `POST /api/uploads`. The owner can instead use the file's SHA-256 in hex without starting an
          upload first; the data is then verified against it.
        schema: {type: string, pattern: '^([0-9a-fA-F]{64}|[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})$'}
    head:
      tags: [imports]
      operationId: uploadOffset
      summary: Get the number of bytes received.
      responses:
        '200':
          description: The offset to resume from, or 0 for an unknown SHA-256. An unknown ID returns 404.
          headers:
            Upload-Offset: {$ref: '#/components/headers/UploadOffset'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      tags: [imports]
      operationId: upload
      summary: Append data to an upload.
      description: |
        Errors:

        - `upload-offset` (409): the offset is wrong. `Upload-Offset` has the correct one.
        - `upload-busy` (409): another request is sending the same file. It is ended after a few idle seconds.
        - `length-missing` (411): there is no `Content-Length`.
        - `upload-too-large` (413): the file exceeds the upload limit.
        - `upload-size` (422): there are more bytes than declared.
        - `disk-full` (507): resume the upload once there is free space.
      parameters:
        - {name: offset, in: query, required: true, description: Number of bytes already sent., schema: {type: integer, minimum: 0}}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, contentEncoding: binary}
      responses:
        '204':
          description: The data is written to disk.
          headers:
            Upload-Offset: {$ref: '#/components/headers/UploadOffset'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [imports]
      operationId: deleteUpload
      summary: Delete an upload that has not been imported.
      responses:
        '204':
          description: The upload was deleted.
        default: {$ref: '#/components/responses/Problem'}
  /api/maps:
    get:
      tags: [maps]
      operationId: streetMaps
      summary: List the street maps in the data folder's `maps` folder, and the tile server if one is set.
      responses:
        '200':
          description: All `.pmtiles` files in that folder, including unusable ones.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StreetMaps'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [maps]
      operationId: addStreetMap
      summary: Add an uploaded file as a street map.
      description: |
        Moves the uploaded file into the folder atomically. An existing map with the same name is replaced if it covers
        the same area; otherwise a number is added to the new name. If the file cannot be shown, `map-unusable` (422)
        gives the reason and the upload is kept. Owner only.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AddStreetMap'}
      responses:
        '201':
          description: The new street map.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StreetMap'}
        default: {$ref: '#/components/responses/Problem'}
  /api/maps/{name}:
    parameters:
      - {name: name, in: path, required: true, description: 'The file name, as listed.', schema: {type: string}}
    get:
      tags: [maps]
      operationId: streetMap
      summary: Download a street map file, or a range of it.
      parameters:
        - {name: Range, in: header, description: 'A single range, such as `bytes=0-16383`.', schema: {type: string}}
      responses:
        '200':
          description: The whole file.
          headers: {ETag: {$ref: '#/components/headers/ETag'}}
          content:
            application/vnd.pmtiles:
              schema: {type: string, contentEncoding: binary}
        '206':
          description: The requested range. Fails with `range-outside` (416) if it starts beyond the end of the file.
          headers: {ETag: {$ref: '#/components/headers/ETag'}}
          content:
            application/vnd.pmtiles:
              schema: {type: string, contentEncoding: binary}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [maps]
      operationId: deleteStreetMap
      summary: Delete a street map. Owner only.
      responses:
        '204':
          description: The file was deleted.
        default: {$ref: '#/components/responses/Problem'}
  /api/tile-server:
    put:
      tags: [maps]
      operationId: setTileServer
      summary: Set or replace the tile server.
      description: |
        The server first fetches the world tile as a test. If that fails, `tile-server-failed` (502) gives the reason
        and nothing changes. The tile server can see which tiles are viewed. Owner only.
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
      summary: Remove the tile server. Owner only.
      responses:
        '204':
          description: The tile server was removed.
        default: {$ref: '#/components/responses/Problem'}
  /api/tile-server/{z}/{x}/{y}:
    get:
      tags: [maps]
      operationId: tileOfServer
      summary: Get a tile from the tile server.
      description: |
        The request is proxied, so the tile server learns nothing about the browser. Fails with `tile-missing` (404) if
        there is no such tile.
      parameters:
        - {name: z, in: path, required: true, description: Zoom level., schema: {type: integer, minimum: 0, maximum: 24}}
        - {name: x, in: path, required: true, description: 'Column, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {name: y, in: path, required: true, description: 'Row from the north, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - name: v
          in: query
          description: Any string, for cache busting. Browsers cache tiles for a day.
          schema: {type: string}
      responses:
        '200':
          description: The tile, in the format that the tile server's URL specifies.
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
      summary: Stream import progress and changes over a WebSocket, as JSON text frames.
      description: |
        The server sends `Hello` immediately, then `ProgressFrame`, `FinishedFrame` and `ChangedFrame`. Progress frames
        are dropped if the client reads too slowly; `FinishedFrame` never is. The client can send `{"type":"ping"}` and
        receives `{"type":"pong"}`. Browsers cannot set headers on a WebSocket, so they offer the subprotocols `lake`
        and `lake.secret.SECRET` with their session secret. The socket closes when the session ends. The latest location
        of each device is sent as an `Event`.
      responses:
        '101':
          description: Upgraded to a WebSocket.
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    deviceKey:
      type: http
      scheme: bearer
      description: |
        A device key, which can only send data. Also accepted as the Basic authentication password, in the `X-API-Key`
        or `X-API-Token` header, or as `api_key` or `token` in the query string or a form.
    apiKey:
      type: http
      scheme: bearer
      description: A read-only API key from `/api/keys`. Responses contain only the kinds of data that it may read.
    bearer:
      type: http
      scheme: bearer
      description: The access token printed at the first start, or a session secret.
  parameters:
    After:
      name: after
      in: query
      description: The `next` value of the previous page.
      schema: {type: string}
    Format:
      name: format
      in: query
      description: |
        The response format. Formats other than JSON return the whole list. If `limit` is set, they return one page,
        with a `Link` header (`rel="next"`) if there are more.
      schema: {type: string, enum: [json, csv, geojson, gpx, kml], default: json}
    Limit:
      name: limit
      in: query
      schema: {type: integer, minimum: 1, maximum: 10000, default: 1000}
    From:
      name: from
      in: query
      description: Start of the period (inclusive), as a UTC date or timestamp.
      schema: {type: string}
      example: '2020-01-02'
    To:
      name: to
      in: query
      description: End of the period (exclusive), as a UTC date or timestamp.
      schema: {type: string}
      example: '2020-01-02T03:04:05Z'
    Box:
      name: bbox
      in: query
      description: |
        west,south,east,north. To cross the antimeridian, use a west greater than the east (179,-18,-179,-15) or a
        longitude beyond 180 (179,-18,181,-15). Cannot be combined with `polygon`.
      schema: {type: string}
      example: 13.0,52.3,13.8,52.7
    PhotoFrom: {name: from, in: query, description: First local day., schema: {type: string, format: date}}
    PhotoTo: {name: to, in: query, description: The local day after the last one., schema: {type: string, format: date}}
    PhotoBox: {name: bbox, in: query, description: 'west,south,east,north. Inferred positions count.', schema: {type: string}}
    PhotoPlace: {name: place, in: query, description: An ID from `/api/places`., schema: {type: string}}
    PhotoZone: {name: zone, in: query, description: Applies on days when the user's time zone is unknown., schema: {type: string, default: UTC}}
    Polygon:
      name: polygon
      in: query
      description: |
        lon,lat,lon,lat,… with 3 to 1000 vertices. The polygon is closed automatically and must not intersect itself. To
        cross the antimeridian, use longitudes beyond 180 (179,-18,181,-18,181,-15) or below -180, up to ±360. There is
        no need to split it as in RFC 7946, section 3.1.9. An edge from 179 to -179 goes the long way around the earth.
        Cannot be combined with `bbox`.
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
      description: The `ETag` of the client's cached response.
      schema: {type: string}
    LakeGeneration:
      name: Lake-Generation
      in: header
      description: |
        The `Lake-Generation` of an earlier response from any process. The response is at least that recent, so a client
        always reads its own writes.
      schema: {type: integer, minimum: 0}
  headers:
    LakeGeneration:
      description: The generation of the data in this response. It increases with every commit.
      schema: {type: integer}
    LakeStaleSince:
      description: |
        Set while the database is unavailable. The response was correct at this time and may be stale. Cached responses
        are served for 30 seconds, after which requests fail with `database-away` (503).
      schema: {type: string, format: date-time}
    ETag:
      description: Changes whenever the account's data changes.
      schema: {type: string}
    UploadOffset:
      description: Number of bytes written to disk.
      schema: {type: integer, minimum: 0}
  responses:
    Kept:
      description: The message is committed. The body is the one that the sending app expects.
      headers:
        Lake-Rejected:
          description: If records were rejected, their number and the reason for the first, such as `2; first=time-missing`.
          schema: {type: string}
    Folders:
      description: All watched folders.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Folders'}
    SearchResults:
      description: One page of results.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/SearchResults'}
    SearchStatus:
      description: The progress of indexing.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/SearchStatus'}
    Problem:
      description: Why the request failed and what to do.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    NotModified:
      headers: {Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}}
      description: The client's cached response is still valid.
  schemas:
    MediaFile:
      type: object
      required: [id, name, type, bytes, where, available, positionRemoved, previewOnly]
      properties:
        id: {type: string}
        name: {type: string}
        type: {type: string, description: The media type.}
        bytes: {type: integer}
        where: {type: string, description: 'The imported file, and the path inside it.'}
        available: {type: boolean}
        code: {type: string, description: Why it is not available.}
        reason: {type: string}
        positionRemoved: {type: boolean, description: It is from a deleted period.}
        previewOnly: {type: boolean, description: The upload was not kept.}
        url: {type: string, description: 'Needs no header, and ends at `expires` or with the session.'}
        downloadUrl: {type: string}
        expires: {type: string, format: date-time}
    MediaStatus:
      type: object
      required: [locating, thumbnailsPending, unsavedUploads, copy, tools]
      properties:
        locating: {type: boolean}
        thumbnailsPending: {type: integer}
        unsavedUploads: {type: integer, description: Uploads that will be deleted once their media are saved.}
        problem: {type: string, description: Why the work has stopped for now.}
        copy:
          type: object
          required: [state, files, bytes, freeBytes]
          properties:
            state: {type: string, enum: [none, waiting, running, no-space]}
            files: {type: integer}
            bytes: {type: integer}
            freeBytes: {type: integer}
        tools:
          type: object
          required: [vips, ffmpeg]
          properties:
            vips: {type: boolean}
            ffmpeg: {type: boolean}
    AlertOverview:
      type: object
      required: [alerts, current, rules, receivers]
      properties:
        alerts: {type: array, items: {$ref: '#/components/schemas/Alert'}, description: Newest first.}
        current: {type: boolean, description: 'False if the database could not be read, so that stored alerts and rules are as last seen.'}
        rules: {type: array, items: {$ref: '#/components/schemas/AlertRule'}}
        receivers: {type: array, items: {$ref: '#/components/schemas/AlertReceiver'}}
    Alert:
      type: object
      required: [id, rule, severity, state, started, parameters, title, detail, advice]
      properties:
        id: {type: string, format: uuid}
        rule: {type: string}
        severity: {type: string, enum: [warning, critical]}
        state: {type: string, enum: [firing, dismissed, silenced, resolved]}
        started: {type: string, format: date-time}
        resolved: {type: string, format: date-time}
        silenced_until: {type: string, format: date-time}
        parameters: {type: object, additionalProperties: {type: [string, integer]}, description: The facts; their names depend on the rule.}
        title: {type: string}
        detail: {type: string}
        advice: {type: string, description: What to do.}
    AlertRule:
      type: object
      required: [rule, enabled, threshold, unit, default, min, max, condition]
      properties:
        rule: {type: string}
        enabled: {type: boolean}
        threshold: {type: integer}
        unit: {type: string, enum: [minutes, hours, days, percent, MB]}
        default: {type: integer}
        min: {type: integer}
        max: {type: integer}
        condition: {type: string, description: When the rule fires.}
    AlertReceiver:
      type: object
      description: A receiver of the process that responds, with counts since that process started.
      required: [name, target, delivered, failed, dropped, waiting]
      properties:
        name: {type: string, enum: [ntfy, email, webhook]}
        target: {type: string, description: 'The scheme, host and port only.'}
        delivered: {type: integer}
        failed: {type: integer, description: Number of failed attempts.}
        dropped: {type: integer, description: Number of notifications that were given up.}
        waiting: {type: integer}
        last:
          type: object
          required: [at, outcome, status]
          properties:
            at: {type: string, format: date-time}
            outcome: {type: string, enum: [delivered, refused, redirected, login-failed, timeout, unreachable, host-unknown, tls-failed]}
            status: {type: integer, description: 'The HTTP or SMTP status, or 0 without one.'}
    Index:
      type: object
      properties:
        name: {type: string}
        table: {type: string}
        type: {type: string, description: 'A PostgreSQL access method such as btree, gist or hash; or map, bitmap, text or vector.'}
        role: {type: string, enum: [required, optional, custom]}
        purpose: {type: string}
        definition: {type: string}
        status: {type: string, enum: [valid, available, building, inactive, missing, invalid, changed, leftover, corrupt]}
        bytes: {type: integer}
        scans: {type: [integer, 'null']}
        bloat: {type: [number, 'null'], description: The estimated share of its size that is wasted.}
        backlog: {type: integer, description: Committed records that it does not have yet.}
    IndexFinding:
      type: object
      properties:
        code:
          type: string
          enum: [missing, invalid, changed, leftover, corrupt, data_damaged, bloated, unused, slow_lookup, unverified, no_amcheck,
                 no_pgstattuple, no_statements, young_statistics]
        severity: {type: string, enum: [problem, advice, note]}
        index: {type: string, description: Empty if it is not about one index.}
        message: {type: string}
        detail: {type: string}
        fix: {type: [string, 'null'], enum: [rebuild, add, drop, null], description: The action that resolves it.}
        figures: {type: object, additionalProperties: {type: integer}}
    IndexProgress:
      type: object
      properties:
        index: {type: string}
        phase: {type: string, description: 'As in pg_stat_progress_create_index, or empty.'}
        share: {type: [number, 'null'], description: How much of this phase is done.}
    IndexJob:
      type: object
      properties:
        id: {type: string}
        action: {type: string, enum: [check, advise, rebuild, add, drop]}
        state: {type: string, enum: [running, done, failed, cancelled]}
        done: {type: integer, description: The indexes that it has finished.}
        total: {type: integer}
        seconds: {type: number}
        progress:
          oneOf: [{$ref: '#/components/schemas/IndexProgress'}, {type: 'null'}]
        findings: {type: array, items: {$ref: '#/components/schemas/IndexFinding'}}
        changes:
          type: array
          items:
            type: object
            properties:
              index: {type: string}
              bytes_before: {type: integer}
              bytes_after: {type: integer}
        statements:
          type: array
          description: For advice, the statements that took most time, grouped by command and tables.
          items:
            type: object
            properties:
              command: {type: string}
              tables: {type: array, items: {type: string}}
              calls: {type: integer}
              millis: {type: number}
              pages: {type: integer}
              query_id: {type: string, description: The pg_stat_statements ID of the one that took most time.}
        error: {type: [string, 'null']}
    Pipeline:
      type: object
      required: [window_seconds, from, to, step_seconds, problem, stages]
      properties:
        window_seconds: {type: integer, description: The time that `recent` covers.}
        from: {type: string, format: date-time}
        to: {type: string, format: date-time, description: The end of the current step.}
        step_seconds: {type: integer}
        problem: {type: [string, 'null'], description: Why the history cannot be saved.}
        stages:
          type: array
          items:
            type: object
            required: [path, stage, recent, total, history]
            properties:
              path: {type: string, enum: [import, live]}
              stage: {type: string, enum: [read, validate, transform, enrich, cache, persist, compact, index, days]}
              recent: {$ref: '#/components/schemas/StageFigures'}
              total: {$ref: '#/components/schemas/StageFigures'}
              history:
                type: array
                description: Oldest first. Steps without activity are omitted.
                items: {$ref: '#/components/schemas/StageFigures'}
    StageFigures:
      type: object
      required: [records, rate, rejects, batches, latency_ms, queue]
      properties:
        start: {type: string, format: date-time, description: Only in `history`.}
        records: {type: [integer, 'null'], description: Null if the stage does not count records.}
        rate: {type: [number, 'null'], description: Records per second.}
        rejects: {type: integer}
        batches: {type: integer, description: Batches or messages completed.}
        latency_ms: {type: [number, 'null'], description: 'Mean time per batch, including its wait.'}
        queue: {type: integer, description: 'Batches waiting or in progress: now in `recent`, otherwise the most seen.'}
    LogLevel:
      type: object
      required: [level]
      properties:
        level: {type: string, description: 'SEVERE, WARNING, INFO or FINE.'}
    Trace:
      type: object
      required: [id, trace_id, name, reason, start, millis]
      properties:
        id: {type: string, description: The id of the root span. Several requests can share a trace id.}
        trace_id: {type: string}
        name: {type: string, description: 'The method and path template of a request, or import.'}
        reason: {type: string, enum: [slow, failed, import]}
        start: {type: string, format: date-time}
        millis: {type: number}
        omitted_spans: {type: integer, description: Spans beyond the first 200. Not in lists.}
        spans:
          type: array
          description: 'The root first, then in the order in which they started. Not in lists.'
          items:
            type: object
            required: [id, parent, name, offset_millis, millis, failed, attributes]
            properties:
              id: {type: string}
              parent: {type: [string, 'null']}
              name: {type: string}
              offset_millis: {type: number}
              millis: {type: [number, 'null'], description: Null if the span has not ended.}
              failed: {type: boolean}
              attributes: {type: object, additionalProperties: true}
    PushedRecord:
      type: object
      required: [time]
      properties:
        kind: {type: string, default: position, description: 'Also accepts a measurement kind such as `heart_rate`, or `measure` with a name.'}
        time: {type: [string, number], description: 'ISO 8601, or Unix time in seconds or milliseconds.'}
        end: {type: [string, number], description: End of a measurement's interval.}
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
        kept: {type: integer, description: 'Number of records now in the lake, including duplicates.'}
        rejected: {type: integer}
        replayed: {type: boolean}
        verdicts:
          type: array
          description: One result per record, in request order.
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
      description: The fields depend on `type`. Unknown values are omitted.
      required: [type, id]
      properties:
        type: {type: string, enum: [position, import, days, hello, heartbeat, gap]}
        id: {type: integer, description: Increases in commit order.}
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
        from: {type: string, format: date, description: The first changed UTC day. Absent if any day may have changed.}
        to: {type: string, format: date, description: The day after the last changed day.}
        days: {type: array, items: {type: string, format: date}, description: 'The changed days, if there are at most 31.'}
    Webhook:
      type: object
      required: [id, url, type, device, bbox, delivered, waiting, missed, failures]
      properties:
        id: {type: string, format: uuid}
        url: {type: string, description: The URL without user name and password.}
        secret: {type: string}
        type: {type: array, items: {type: string}}
        device: {type: array, items: {type: string}}
        bbox: {type: array, items: {type: number}}
        delivered: {type: integer}
        waiting: {type: integer, description: Number of pending events of any type.}
        missed: {type: integer, description: Number of events of any type that expired from the log before delivery.}
        failures: {type: integer, description: Number of consecutive failed attempts.}
        nextAttempt: {type: string, format: date-time}
        last:
          type: object
          required: [at, outcome, status]
          properties:
            at: {type: string, format: date-time}
            outcome:
              type: string
              enum: [delivered, refused, redirected, timeout, unreachable, host-unknown, tls-failed, address-forbidden]
            status: {type: integer, description: 'HTTP status, or 0 if there was no response.'}
    Problem:
      type: object
      examples:
        - {"type": "about:blank", "title": "Bad Request", "status": 400, "code": "parameter-malformed", "detail": "Parameter limit must be a whole number from 1 to 50000, not \"many\"."}
      required: [type, title, status, code, detail]
      properties:
        type: {type: string, const: 'about:blank'}
        title: {type: string}
        status: {type: integer}
        code: {type: string, description: Stable error code in kebab-case.}
        detail: {type: string, description: 'What went wrong and what to do, in English.'}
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
        parts:
          description: As in `/api/health`; only for authenticated callers.
          type: array
          items: {$ref: '#/components/schemas/PartHealth'}
    SignInCode:
      type: object
      examples:
        - {"code": "b3Blbi1zZXNhbWUtMTIzNA", "seconds": 900}
      required: [code, seconds]
      properties:
        code: {type: string}
        seconds: {type: integer, description: How long the code is valid.}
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
              used: {type: string, format: date-time, description: 'Time of last use, accurate to the hour.'}
              current: {type: boolean, description: Whether this is the current session.}
    Health:
      type: object
      examples:
        - {"status": "degraded", "parts": [{"name": "redis", "status": "degraded", "detail": "Redis is unavailable. Caching in memory only."}]}
      required: [status, parts]
      properties:
        status: {$ref: '#/components/schemas/PartStatus'}
        parts:
          type: array
          items: {$ref: '#/components/schemas/PartHealth'}
    PartHealth:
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
        open: {type: boolean, description: Whether requests from the server's own machine need no token.}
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
        bounds: {type: [array, 'null'], description: 'West, south, east and north, in degrees.', items: {type: number}}
        features: {type: object, description: Counts by kind., additionalProperties: {type: integer}}
        sources:
          type: array
          items:
            type: object
            required: [feed, fixes]
            properties:
              feed: {type: string}
              fixes: {type: integer}
        countries: {type: integer, description: Number of countries where you spent at least 30 minutes. Overflights do not count.}
        located: {type: boolean, description: Whether any record has a position.}
        sample: {type: boolean, description: Whether the lake contains the sample data.}
    Rows:
      type: object
      examples:
        - {"columns": ["time", "lon", "lat", "accuracy", "altitude", "speed", "course", "method", "device", "source", "distance"], "rows": [[1577934245678, 13.4, 52.5, 12.0, null, null, null, "wifi", "00ff00ff00ff00ff", "google.records", 81.5]]}
      description: A table. Times are Unix milliseconds.
      required: [columns, rows]
      properties:
        columns: {type: array, items: {type: string}}
        rows: {type: array, items: {type: array}}
        next: {type: [string, 'null'], description: 'For a day, the `after` value with which to continue in `/api/points`.'}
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
        features_next: {type: string, description: 'Present if there are more than 100,000 features: the `after` value with which to continue this day in `/api/shapes`.'}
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
            media: {type: array, items: {type: string}, description: Paths of attached images and audio.}
    Entries:
      type: object
      required: [entries]
      properties:
        entries: {type: array, items: {$ref: '#/components/schemas/Entry'}}
    Photo:
      type: object
      required: [id, title]
      properties:
        id: {type: string, description: The same as that of its entry.}
        start: {type: integer, format: int64, description: Unix milliseconds. Absent if it is undated.}
        day: {type: string, format: date, description: The user's local day.}
        zone: {type: string, description: 'As for an entry.'}
        title: {type: string}
        at: {type: array, items: {type: number}, description: Longitude and latitude from its metadata.}
        inferredAt: {type: array, items: {type: number}, description: Where the user was when a photo without a position was taken.}
        file: {$ref: '#/components/schemas/PhotoFile'}
        place: {type: string, description: The ID of the place where the user was staying.}
        town: {type: string, description: Only present when a single photo is requested.}
    PhotoFile:
      type: object
      description: The file to show. Absent if only a sidecar was imported.
      required: [id, type, bytes]
      properties:
        id: {type: string, description: Its ID for `/api/media`.}
        type: {type: string, description: MIME type.}
        bytes: {type: integer, format: int64}
        width: {type: integer, description: 'Pixels as stored, before rotation.'}
        height: {type: integer}
        seconds: {type: number}
    Entry:
      type: object
      required: [id, kind, start, sources]
      properties:
        id: {type: string}
        kind: {$ref: '#/components/schemas/Kind'}
        start: {type: integer, format: int64, description: Unix milliseconds.}
        end: {type: integer, format: int64, description: Absent if the entry has no duration.}
        wholeDay: {type: boolean, description: Whether this is an all-day entry.}
        zone: {type: string, description: 'The entry''s time zone, if known: an IANA name, or an offset such as `+02:00`.'}
        title: {type: string}
        text: {type: string, description: The first 300 characters.}
        person: {type: string, description: 'The author, or the first participant.'}
        at: {type: array, items: {type: number}, description: 'Longitude and latitude, WGS 84.'}
        inferredAt: {type: array, items: {type: number}, description: Where the user was when a photo without a position was taken.}
        file: {$ref: '#/components/schemas/PhotoFile'}
        distanceMeters: {type: number}
        movingSeconds: {type: number}
        energyKcal: {type: number}
        averageHeartRate: {type: number}
        ascentMeters: {type: number}
        sources: {type: array, items: {type: string}}
        statements:
          type: array
          description: The source records. Only present when a single entry is requested.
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
              attributes: {type: object, description: 'All other fields, under the names that the source uses.'}
              files: {type: array, items: {type: string}}
    FeatureCollection:
      type: object
      examples:
        - {"type": "FeatureCollection", "features": []}
      required: [type, features]
      properties:
        type: {type: string, const: FeatureCollection}
        more: {type: boolean}
        next: {type: string, description: 'Cursor of the next page, if there is one.'}
        features: {type: array, items: {$ref: '#/components/schemas/Feature'}}
    Next: {type: string, description: 'The `after` value for the next page, if there is one.'}
    WorkedOut: {type: integer, description: The result includes at least all data up to this generation.}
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
        lon: {type: number, description: 'Centre of the place, in degrees.'}
        lat: {type: number}
        place: {$ref: '#/components/schemas/PlaceName'}
        town: {type: string}
        country: {type: string}
        country_code: {type: string, description: ISO 3166-1 alpha-2}
        hue: {$ref: '#/components/schemas/Hue'}
        zone: {type: string, description: Time zone of the place.}
        points: {type: integer, description: Number of points that it is based on.}
        why: {type: string, description: Human-readable reason why it is shown.}
        sources: {type: array, description: The sources that it is based on., items: {type: string}}
        recorded_by: {$ref: '#/components/schemas/Recorder'}
    Move:
      type: object
      required: [start, end, mode, distance_m, points, why, sources]
      properties:
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        mode: {type: string, enum: [walk, run, cycle, car, bus, train, ferry, plane]}
        distance_m: {type: integer, description: 'Distance in metres, slightly more than the straight lines between the points.'}
        path: {type: array, description: 'Coordinates along the route, longitude first.', items: {type: array, items: {type: number}}}
        seconds: {type: array, description: 'For each coordinate, the seconds since the start.', items: {type: integer}}
        points: {type: integer, description: Number of points that it is based on.}
        why: {type: string, description: Human-readable reason why it is shown.}
        sources: {type: array, description: The sources that it is based on., items: {type: string}}
        recorded_by: {$ref: '#/components/schemas/Recorder'}
        mode_detail: {type: string, description: 'The vehicle or activity within the mode, if known: subway, tram, light_rail, funicular, cable_car, taxi, motorcycle, hiking, wheelchair, e_bike, scooter or boat. More may be added.'}
        start_zone: {type: string, description: The time zone at the start. Absent on the open sea.}
        duration_s: {type: integer}
        from: {$ref: '#/components/schemas/MoveEnd'}
        to: {$ref: '#/components/schemas/MoveEnd'}
    MoveEnd:
      type: object
      required: [name, lon, lat]
      properties:
        name: {type: string, description: The place of the adjacent stay; otherwise the district or town.}
        town: {type: string, description: Empty on the open sea.}
        lon: {type: number}
        lat: {type: number}
    Recorder:
      type: object
      description: |
        The device that recorded most of it, as in `/api/carried`. Absent if no device did. For example, it is the watch
        for a run during which the phone stayed at home.
      required: [source, device]
      properties:
        source: {type: string}
        device: {type: string, description: The ID from `/api/devices`. All zeros if the source does not identify the device.}
    Stays:
      type: object
      examples:
        - {"stays": [{"start": "2019-05-06T17:20:00Z", "end": "2019-05-07T06:40:00Z", "lon": 12.4921, "lat": 55.6867, "place": {"id": "2n9c3k1ab", "name": "Home in Vanløse"}, "town": "Vanløse", "country": "Denmark", "country_code": "DK", "hue": 0, "zone": "Europe/Copenhagen", "points": 41, "why": "derived from 41 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}], "generation": 7}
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
        - {"moves": [{"start": "2019-05-07T06:40:00Z", "end": "2019-05-07T07:05:00Z", "mode": "train", "distance_m": 10400, "points": 9, "why": "derived from 9 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}], "generation": 7}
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
        - {"diary": [{"date": "2019-05-07", "start": "2019-05-06T22:00:00Z", "end": "2019-05-07T22:00:00Z", "zone": "Europe/Copenhagen", "stays": [{"start": "2019-05-06T17:20:00Z", "end": "2019-05-07T06:40:00Z", "lon": 12.4921, "lat": 55.6867, "place": {"id": "2n9c3k1ab", "name": "Home in Vanløse"}, "town": "Vanløse", "country": "Denmark", "country_code": "DK", "hue": 0, "zone": "Europe/Copenhagen", "points": 41, "why": "derived from 41 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}], "moves": [{"start": "2019-05-07T06:40:00Z", "end": "2019-05-07T07:05:00Z", "mode": "train", "distance_m": 10400, "points": 9, "why": "derived from 9 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}]}], "generation": 7}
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
              zone: {type: string, description: The time zone at the start of the day.}
              stays: {type: array, items: {$ref: '#/components/schemas/Stay'}}
              moves: {type: array, items: {$ref: '#/components/schemas/Move'}}
              gaps:
                type: array
                description: Periods of more than 15 minutes without a stay or move. Today's last gap extends to the end of the day.
                items: {type: object, required: [start, end], properties: {start: {type: string, format: date-time}, end: {type: string, format: date-time}}}
              distance_m: {type: integer, description: Metres travelled on this day. A move across midnight is split between its days in proportion to time.}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Unassigned:
      type: object
      examples:
        - {"unassigned": [{"date": "2019-05-07", "start": "2019-05-06T22:00:00Z", "end": "2019-05-07T22:00:00Z", "zone": "Europe/Copenhagen", "points": 2}], "generation": 7}
      required: [unassigned, generation]
      properties:
        unassigned:
          type: array
          items:
            type: object
            required: [date, start, end, zone, points]
            properties:
              date: {type: string, format: date}
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              zone: {type: string, description: The time zone of the day's first point.}
              points: {type: integer, description: Excludes points from other people's devices.}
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
              first_day: {type: string, format: date, description: Local date at your location.}
              last_day: {type: string, format: date}
              nights: {type: integer}
              towns: {type: array, items: {type: object, required: [town, country, country_code, nights], properties: {town: {type: string}, country: {type: string}, country_code: {type: string}, nights: {type: integer}}}}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Hue:
      type: integer
      minimum: 0
      maximum: 9
      description: One of ten hues. A town's hue never changes, so it has the same colour in every view.
    BestDay:
      type: object
      required: [kind, date, town, value]
      properties:
        kind:
          type: string
          enum: [farthest, walked, new_places]
          description: 'The measure: metres from home, metres on foot, or newly visited places.'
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
          description: Null until the timeline has been built.
          required: [first, days, towns, nights, km, homes, trips, countries, years]
          properties:
            first: {type: string, format: date, description: The first day.}
            days: {type: integer, description: Number of days from the first to the last.}
            towns:
              type: array
              description: Towns where you spent a night.
              items: {type: object, required: [name, country, hue, lon, lat], properties: {name: {type: string}, country: {type: string, description: ISO 3166-1 alpha-2}, hue: {$ref: '#/components/schemas/Hue'}, lon: {type: number}, lat: {type: number}}}
            nights:
              type: array
              description: 'Where you slept after each day, run-length encoded: the town''s index (-1 if unknown) and the number of days.'
              items: {$ref: '#/components/schemas/Pair'}
            last_seen:
              type: array
              description: |
                Ranges of days whose night is unknown, for which `nights` has the town where you were last seen: the
                index of the first day and the number of days.
              items: {$ref: '#/components/schemas/Pair'}
            km: {type: array, description: Kilometres travelled on each day., items: {type: number}}
            homes:
              type: array
              items: {type: object, required: [from, to, town], properties: {from: {type: string, format: date}, to: {type: string, format: date}, town: {type: integer}, place: {type: string, description: The ID from `/api/places`.}}}
            trips:
              type: array
              items: {type: object, required: [from, to, nights, stops], properties: {from: {type: string, format: date}, to: {type: string, format: date}, nights: {type: integer}, stops: {type: array, description: Town and number of nights., items: {$ref: '#/components/schemas/Pair'}}}}
            countries:
              type: array
              description: 'For each country, its ranges of days: the index of the first day and the number of days.'
              items: {type: object, required: [code, days], properties: {code: {type: string}, days: {type: array, items: {$ref: '#/components/schemas/Pair'}}}}
            years: {type: array, description: As in `/api/years`., items: {type: object}}
            bounds: {type: array, description: 'West, south, east and north of all stays and moves.', items: {type: number}}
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
              days: {type: integer, description: Number of days with data.}
              distance_m: {type: object, description: Metres by travel mode., additionalProperties: {type: integer}}
              minutes: {type: object, description: Metres by travel mode., additionalProperties: {type: integer}}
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
        named: {type: boolean, description: Whether the name comes from you or from a source.}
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
        visits: {type: array, description: 'Start and end of each visit, in Unix seconds.', items: {$ref: '#/components/schemas/Pair'}}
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
        - {"statements": [{"id": "92db5ab5-4ea0-2043-a91b-fc9239feae8e", "kind": "stay", "start": "2023-08-27T20:48:56Z", "end": "2023-08-27T22:04:26Z", "source": "google.timeline.ios", "shown": true, "rule": "same-stay", "why": "A stay that is also found in the points or in another source is shown once."}], "generation": 7}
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
              rule: {type: string, description: A rule name from `/api/rules`.}
              why: {type: string}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Rules:
      type: object
      examples:
        - {"rules": [{"name": "short-stop", "text": "A stay of less than ten minutes counts as a stop during a move."}], "generation": 7}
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
    Notes:
      type: object
      examples:
        - {"notes": [{"id": "92db5ab5-4ea0-2043-a91b-fc9239feae8e", "made": "2024-03-01T18:30:05Z", "subject": "day", "date": "2019-10-12", "text": "Moved in."}], "generation": 7}
      required: [notes, generation]
      properties:
        notes:
          type: array
          items:
            type: object
            required: [id, made, subject, text]
            properties:
              id: {type: string, format: uuid, description: The correction that wrote this version.}
              made: {type: string, format: date-time}
              subject: {type: string, enum: [day, place, trip]}
              date: {type: string, format: date}
              first_day: {type: string, format: date}
              last_day: {type: string, format: date}
              lon: {type: number}
              lat: {type: number}
              text: {type: string}
              place:
                type: object
                description: The nearest place within 100 m of `lon` and `lat`, if any.
                required: [id, name]
                properties:
                  id: {type: string}
                  name: {type: string}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Outliers:
      type: object
      examples:
        - {"outliers": [{"start": "2019-10-12T09:00:00Z", "end": "2019-10-12T09:05:00Z", "lon": -77.0428, "lat": -12.0464, "points": 6, "reason": "excluded", "text": "Excluded by you."}], "generation": 7}
      required: [outliers, generation]
      properties:
        outliers:
          type: array
          items:
            type: object
            required: [start, end, lon, lat, points, reason, text]
            properties:
              start: {type: string, format: date-time, description: Time of the first point.}
              end: {type: string, format: date-time, description: 'Time of the last point, inclusive.'}
              lon: {type: number, description: Coordinate of the first point.}
              lat: {type: number, description: Coordinate of the first point.}
              points: {type: integer}
              reason: {type: string, description: '`jump`, `stale` or `excluded`. Later versions may add reasons.'}
              text: {type: string, description: The reason in one English sentence.}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    CorrectionPosition:
      type: object
      description: |
        For `add-move`, `from` and `to` default to the adjacent stay or move, if it is at most 24 hours away. For
        `retime-stay`, the optional `place` keeps the stay even if it is no longer detected.
      examples:
        - {"lon": 12.4921, "lat": 55.6867}
      required: [lon, lat]
      properties:
        lon: {type: number}
        lat: {type: number}
    Correction:
      type: object
      description: |
        A stay or move is identified by any moment within it. Required fields by kind:

        - `name-place`: `lon`, `lat`, `name`.
        - `move-stay`: `at`, `lon`, `lat`.
        - `retime-stay`: `at`, `start`, `end`.
        - `merge-stays`: `first`, `last`.
        - `split-stay`, `hide-stay`: `at`.
        - `confirm-stay`: `start`, `end`, `lon`, `lat`.
        - `carry-device`: `start`, `end`, `source`, `device`.
        - `set-mode`: `at`, `mode`.
        - `prefer-payload`: `source`, `payload`. Add `at` to apply it only to the point at that moment.
        - `add-move`: `start`, `end`, `mode`. `from`, `to` and `metres` are optional. An impossible move is refused with
          a code such as `move-too-fast`.
        - `exclude-points`: `points`.
        - `disable-mode`: a `mode` other than `walk`.
        - `set-note`: `text` and a `subject`, which is `day` with `date`, `place` with `lon` and `lat`, or `trip` with
          `first_day` and `last_day`.
        - `delete`: `start`, `end`.

        `delete` must be sent on its own. It permanently deletes all location records in the period. Photos and other
        items are kept without their location. `originals` controls what happens to uploaded files. Later imports skip
        the deleted points. Undoing a deletion does not restore them; it only allows later imports to add them again.
      examples:
        - {"kind": "name-place", "lon": 12.4921, "lat": 55.6867, "name": "Grandma"}
        - {"kind": "set-mode", "at": "2019-05-07T06:50:00Z", "mode": "bus"}
      required: [kind]
      properties:
        kind:
          type: string
          enum: [name-place, move-stay, retime-stay, merge-stays, split-stay, hide-stay, confirm-stay, carry-device, set-mode, prefer-payload, delete, add-move, exclude-points, set-note, disable-mode]
        lon: {type: number, description: Degrees.}
        lat: {type: number, description: Degrees.}
        name: {type: string, maxLength: 200}
        at: {type: string, format: date-time}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        first: {type: string, format: date-time, description: A moment in the first stay.}
        last: {type: string, format: date-time, description: A moment in the last stay.}
        source: {type: string, description: As in `/api/carried`.}
        device: {type: string, description: As in `/api/carried`.}
        mode: {type: string, enum: [walk, run, cycle, car, bus, train, ferry, plane]}
        within:
          type: object
          description: |
            Optional for `set-mode`, `hide-stay`, `move-stay` and `retime-stay`: the period that contains the stay or
            move. It keeps the correction on that period if the stay or move is later split or merged.
          required: [start, end]
          properties:
            start: {type: string, format: date-time}
            end: {type: string, format: date-time}
        radius:
          type: integer
          minimum: 100
          maximum: 1000
          description: Optional for `name-place`, in metres. Beyond 100 m, it only applies to a place that you have not named.
        place: {$ref: '#/components/schemas/CorrectionPosition'}
        from: {$ref: '#/components/schemas/CorrectionPosition'}
        to: {$ref: '#/components/schemas/CorrectionPosition'}
        metres: {type: number, minimum: 1, maximum: 80000000, description: 'Distance of an added move. Default: the straight-line distance.'}
        points:
          type: array
          description: Points as listed by `/api/points`. They match stored points in the same second and within about a metre.
          minItems: 1
          maxItems: 10000
          items:
            type: object
            required: [time, lon, lat]
            properties:
              time: {type: string, format: date-time}
              lon: {type: number}
              lat: {type: number}
        subject: {type: string, enum: [day, place, trip]}
        date: {type: string, format: date}
        first_day: {type: string, format: date}
        last_day: {type: string, format: date}
        text: {type: string, maxLength: 10000, description: Replaces the note on the same subject. An empty string deletes it.}
        payload:
          type: string
          description: Which version to show when a source reports the same point with different details.
          enum: [most-complete, most-accurate, newest-export]
        originals: {$ref: '#/components/schemas/OriginalsPolicy'}
        zone: {type: string, description: 'For a deletion, the time zone to use in the result. Default: the zone you were in.'}
    OriginalsPolicy:
      type: string
      description: |
        What happens to uploaded files that contain deleted points. `auto` removes those with only location data and
        keeps the others, `keep` keeps all, and `drop` removes all. Files without such points are never affected.
      enum: [auto, keep, drop]
      default: auto
    Deletion:
      type: object
      description: The result or preview of a deletion.
      examples:
        - {"observations": 60, "originals": [], "start": "2019-10-12T09:00:00Z", "end": "2019-10-12T10:00:00Z", "zone": "Asia/Tokyo", "removed": {"fix": 60}, "redacted": {"media": 1}, "files": [{"name": "takeout.zip", "bytes": 912345, "contents": {"mail": 40, "photos": 20, "places": 7200}, "locationOnly": false, "action": "keep"}]}
      required: [observations, originals, start, end, zone, removed, redacted, files]
      properties:
        observations: {type: integer, description: 'Deleted records, counted once for each file that reported them.'}
        originals: {type: array, description: Names of the uploaded files that are removed., items: {type: string}}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        zone: {type: [string, 'null']}
        removed: {type: object, description: Distinct deleted records by kind., additionalProperties: {type: integer}}
        redacted: {type: object, description: Records that only lose their location., additionalProperties: {type: integer}}
        files:
          type: array
          description: The imported files that contain points in the period.
          items:
            type: object
            required: [name, bytes, contents, locationOnly, action]
            properties:
              name: {type: string}
              bytes: {type: integer}
              contents:
                type: object
                description: Record counts by kind of data. `unread` counts contained files that were not read completely.
                additionalProperties: {type: integer}
              locationOnly: {type: boolean}
              action:
                type: string
                description: |
                  Only `remove` removes the file. With any other action, it still contains the points. `keep-folder`:
                  some files of an uploaded folder contain them, but it is not known which. `external`: the file is on
                  your own disk.
                enum: [remove, keep, keep-folder, external]
    ImmichStatus:
      type: object
      required: [state, assets]
      properties:
        state: {type: string, enum: [disconnected, syncing, synced, failed, removing]}
        assets: {type: integer, description: How many of its photos and videos the lake shows.}
        url: {type: string}
        synced: {type: string, format: date-time, description: When a sync last succeeded.}
        problem: {type: string, description: Why the last sync failed.}
    ItemSelection:
      type: object
      required: [ids]
      properties:
        ids:
          type: array
          description: IDs of entries, photos, emails, contacts or search results.
          minItems: 1
          maxItems: 100
          items: {type: string}
        zone: {type: string, default: UTC, description: The time zone for which the entries were requested.}
    ItemDeletion:
      type: object
      required: [ids]
      properties:
        ids:
          type: array
          description: IDs of entries, photos, emails, contacts or search results.
          minItems: 1
          maxItems: 100
          items: {type: string}
        zone: {type: string, default: UTC, description: The time zone for which the entries were requested.}
        originals:
          type: string
          description: Which uploads that contain the items are removed. `auto` removes those with no other record.
          enum: [auto, keep, drop]
          default: auto
        dryRun: {type: boolean, default: false, description: 'Gives the same reply, but changes nothing.'}
    RemovedItem:
      type: object
      required: [id, kind, title, time, deleted, removed]
      properties:
        id: {type: string}
        kind: {type: string}
        title: {type: string, description: 'Empty for a deleted item, except in the reply to its deletion.'}
        time: {type: [string, 'null'], format: date-time}
        deleted: {type: boolean}
        removed: {type: string, format: date-time, description: When it was hidden or deleted.}
    ItemOutcome:
      type: object
      required: [items, files]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RemovedItem'}}
        files:
          type: array
          description: The imported files that contain the deleted items.
          items:
            type: object
            required: [name, bytes, action]
            properties:
              name: {type: string}
              bytes: {type: integer}
              contents: {type: object, additionalProperties: {type: integer}}
              locationOnly: {type: boolean}
              action:
                type: string
                description: As for a deleted period. Only `remove` removes the file.
                enum: [remove, keep, keep-folder, external]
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
        columns: {type: array, items: {type: string}, description: 'Time in Unix milliseconds, followed by count, sum, minimum and maximum, or by the value and the length of its interval in seconds.'}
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
          description: |
            For steps, distance, floors and energy: the combined rows of all sources. Values that a phone and a watch
            recorded at the same time count once.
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
              name: {type: string, description: 'The original file name. Not needed with `id`, because that upload already has one.'}
              bytes: {type: integer, description: 'Size, to distinguish an unfinished upload from a damaged one.'}
        keep:
          type: boolean
          description: |
            Whether to keep the uploaded files so that a later version can re-read them. Default: the
            `lake.originals.keep` setting.
        paths:
          type: array
          minItems: 1
          maxItems: 10000
          items: {type: string, description: Absolute path of a file or folder.}
        without:
          type: array
          description: |
            Kinds of data to skip. The import report counts them as `left-out-by-you`. To add them later, import the
            same file again without this field.
          items: {$ref: '#/components/schemas/DataKind'}
        zone: {$ref: '#/components/schemas/ReadZone'}
        dateOrder: {$ref: '#/components/schemas/ReadDateOrder'}
        encoding: {$ref: '#/components/schemas/ReadEncoding'}
    ReadZone:
      type: string
      description: |
        Time zone for timestamps without one, such as `Europe/Berlin` or `+02:00`. A file keeps its read options until
        they are changed, or reset with `auto`. An invalid value fails with `option-invalid` (400).
    ReadDateOrder:
      type: string
      description: 'Order of the fields in dates such as 03/04/21: `dmy`, `mdy`, `ymd` or `auto`.'
    ReadEncoding:
      type: string
      description: Encoding of tables without a byte order mark, such as `windows-1251`, or `auto`.
    BeginUpload:
      type: object
      required: [name, size]
      properties:
        name: {type: string, description: The original file name.}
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
          description: The layer schema. If it is `unknown`, `problem` is set; otherwise all other fields are.
        problem: {type: string, description: 'Why the file cannot be shown, and what to do.'}
        bounds:
          type: array
          description: West, south, east and north, in degrees.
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
        upload: {type: string, format: uuid, description: An ID from `POST /api/uploads`. The upload must be complete.}
    SetTileServer:
      type: object
      required: [url]
      properties:
        url:
          type: string
          description: |
            Tile URL template with `{z}`, `{x}` and `{y}`. It ends with .mvt or .pbf for vector tiles, or with .png,
            .jpg or .webp. A host on the server's own network must be given by IP address.
        attribution: {type: string, description: Text that must be shown with the map.}
      examples:
        - {url: 'https://tiles.example.org/{z}/{x}/{y}.mvt?key=abc', attribution: © OpenStreetMap contributors}
    TileServer:
      type: object
      required: [host, kind, tiles, attribution]
      properties:
        host: {type: string, description: 'The host, which can see the tiles that are viewed.'}
        kind: {type: string, enum: [vector, raster]}
        tiles: {type: string, description: URL template of the proxied tiles.}
        attribution: {type: string, description: Plain text that must be shown with the map.}
        url: {type: string, description: 'The configured URL. Owner only, because it may contain an API key.'}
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
                description: The status of the most recent new files, newest first.
                items:
                  type: object
                  required: [path, state, at]
                  properties:
                    path: {type: string, description: Path relative to the folder.}
                    state: {type: string, enum: [growing, incomplete, in_cloud, not_read, imported]}
                    at: {type: string, format: date-time}
    DeviceProfile:
      type: object
      properties:
        name: {type: string, minLength: 1, maxLength: 60}
        app:
          type: string
          enum: [owntracks, overland, gpslogger, traccar-client, osmand, traccar-server, home-assistant, phonetrack, ulogger, colota, dawarich, api, webhook, other]
        own: {type: boolean, description: Whether the device's points count towards your timeline. True for a new device.}
        forwards: {type: boolean, description: Whether each sender in its messages becomes a separate device. True for a new Traccar server.}
        friends: {type: boolean, description: Whether it shares locations with the other devices that have this enabled.}
        speedUnit: {type: [string, 'null'], enum: [m/s, km/h, mph, kn, null], description: Null for the app's default unit.}
        secret: {type: [string, 'null'], writeOnly: true, description: The app's encryption secret. Null removes it.}
        mapping: {type: [object, 'null'], additionalProperties: {type: string}, description: A JSON Pointer for each field of a webhook.}
    NewKey:
      type: object
      properties:
        key: {type: string, pattern: '^[A-Za-z0-9_-]{16,128}$', description: 'A key that the app already has. If omitted, one is generated.'}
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
        id: {type: string, description: Derived from the device's initial name. Never changes.}
        feed: {type: string}
        gateway: {type: [string, 'null'], description: The device that it sends through.}
        encrypted: {type: boolean, description: Whether it has a secret.}
        created: {type: string, format: date-time}
        keyState: {type: string, enum: [valid, expired, none]}
        expires: {type: [string, 'null'], format: date-time}
        lastMessage: {type: [string, 'null'], format: date-time}
        usualSilenceSeconds: {type: [integer, 'null'], description: Median of the longest daily gap between messages over recent days.}
        silent: {type: boolean, description: 'True if there has been no message for twice the usual gap (at least an hour, at most two days).'}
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
        reach: {type: string, enum: [configured, network, machine], description: 'Whether the address is `lake.url`, works only on the local network, or cannot be reached by a phone.'}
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
            whileUnreachable: {type: string, description: What happens to the app's points while it cannot reach the lake.}
    SetupWay:
      type: object
      required: [via, values]
      properties:
        via: {type: string, enum: [http, mqtt]}
        values: {type: object, additionalProperties: {type: string}, description: Values to enter in the app.}
        code:
          type: object
          required: [scan, text, rows]
          properties:
            scan: {type: string, enum: [camera, app, copy], description: 'A link that opens the app, a code for the scanner in the app, or text to paste.'}
            text: {type: string}
            rows: {type: array, items: {type: string}, description: 'The text as a QR code, where 1 is a dark module.'}
    JournalCounts:
      type: object
      description: Record counts. `read` is the sum of the others. A point with a battery level counts as two records.
      required: [read, stored, duplicate, superseded, rejected]
      additionalProperties: {type: integer}
    Journals:
      type: object
      required: [journals, more]
      properties:
        more: {type: boolean, description: 'Whether there are earlier logs. To get them, pass the last day as `before`.'}
        journals:
          type: array
          items:
            type: object
            required: [day, first, last, messages, counts, rejects]
            properties:
              day: {type: string, format: date, description: 'The day the data was received, in the server''s time zone.'}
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
              index: {type: integer, description: Zero-based index of the record in its message.}
              reason: {type: string}
              field: {type: string}
              fragment: {type: string}
    Forgotten:
      type: object
      required: [removed]
      properties:
        removed: {type: integer, description: Number of deleted records.}
    Recovered:
      type: object
      required: [recovered]
      properties:
        recovered: {type: integer, description: Number of messages that now yield more data.}
    DataKind:
      type: string
      description: A kind of data. `GET /api/kinds` lists what each includes.
      enum: [places, health, photos, mail, calendar, appointments, contacts, web, documents, devices]
    KindsRemoved:
      type: object
      required: [removed, imports]
      properties:
        removed: {type: integer, description: Number of removed records.}
        imports: {type: array, items: {type: string, format: uuid}, description: The imports that contained such data.}
    Undone:
      type: object
      required: [id, removed]
      properties:
        id: {type: string, format: uuid}
        removed: {type: integer, description: Number of removed records.}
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
            Multi-part Google Takeout archives, newest first. Parts are grouped by file name. The total number of parts
            is only known to Google.
          items:
            type: object
            required: [name, created, parts, missing, imports]
            properties:
              name: {type: string, description: The common prefix of the part names.}
              created: {type: string, format: date-time, description: When Google created the archive.}
              parts: {type: array, items: {type: integer}, description: Numbers of the imported parts.}
              missing: {type: array, items: {type: integer}, description: Numbers of the parts that are missing between them.}
              imports: {type: array, items: {type: string, format: uuid}, description: The imports that contain the parts.}
        originals:
          type: object
          description: The uploaded files kept for all imports. A file shared by several imports counts once.
          required: [files, bytes, keep]
          properties:
            files: {type: integer}
            bytes: {type: integer}
            keep: {type: boolean, description: Whether uploaded files are kept by default.}
    Ledger:
      type: object
      description: An import report. In total and for each file, read = stored + duplicate + superseded + rejected.
      required: [id, status, sample, started, finished, seconds, message, replaces, without, originals, read, stored, duplicate, superseded, rejected, files]
      properties:
        id: {type: string, format: uuid}
        status: {$ref: '#/components/schemas/ImportStatus'}
        sample: {type: boolean}
        started: {type: string, format: date-time}
        finished: {type: [string, 'null'], format: date-time}
        seconds: {type: number}
        message: {type: [string, 'null']}
        replaces: {type: [string, 'null'], format: uuid, description: The earlier import whose files this one re-read.}
        without:
          type: array
          description: Kinds of data that were skipped, or removed later.
          items: {$ref: '#/components/schemas/DataKind'}
        originals:
          type: object
          description: The uploaded files kept for re-reading.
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
        elements: {type: object, description: 'Counts of the source''s own elements, under the names that it uses.', additionalProperties: {type: integer}}
        observations: {type: object, description: Record counts by kind., additionalProperties: {type: integer}}
        partial: {type: boolean}
        message: {type: [string, 'null'], description: 'Why the file failed or was only partly read, and any assumptions made.'}
        bytes: {type: integer}
        repeatedFixes: {type: integer, description: 'Number of points with the same time, location and device as the previous one. They are stored as one point.'}
        masked:
          type: [integer, 'null']
          description: Number of masked secrets, or null if they were not counted.
        options:
          type: object
          description: The read options that apply to this format (`zone`, `dateOrder`, `encoding`), each with its value or `auto`.
          additionalProperties: {type: string}
        readAgain:
          type: [string, 'null']
          format: uuid
          description: The import that has since re-read this file. The counts here are those of the earlier result.
        fewer:
          type: array
          description: Set if a newer reader found fewer records. The earlier result is kept until the new one is accepted.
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
        files: {type: integer, description: Number of files that may yield more data.}
        imports:
          type: array
          items:
            type: object
            required: [id, paths, available, missing]
            properties:
              id: {type: string, format: uuid}
              paths: {type: array, items: {type: string}}
              available: {type: boolean, description: Whether all original files are still available.}
              missing: {type: array, items: {type: string}, description: Names of the missing original files.}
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
              position: {type: integer, description: Byte offset in the uncompressed file.}
              fragment: {type: string, description: The start of the record.}
        total: {type: integer}
    Cache:
      type: object
      description: Cache status. Counts are since startup.
      required: [verdict, since, notices, node, policies, regions, warmer]
      properties:
        verdict: {type: string, description: A short human-readable summary.}
        since: {type: string, format: date-time}
        notices: {type: array, description: Messages about invalid settings that were ignored., items: {type: string}}
        node:
          type: object
          description: This process, out of those that share the database.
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
        policy: {type: string, description: The eviction policy.}
        level: {type: string, enum: [local, bounded, strict]}
        bytes: {type: integer, description: Bytes in memory.}
        boundBytes: {type: integer}
        stagedBytes: {type: integer, description: Bytes of prefetched results that have not been read yet.}
        answers: {type: integer}
        ttlSeconds: {type: [integer, 'null']}
        redis: {type: boolean, description: Whether results are also stored in Redis.}
        warming: {type: boolean, description: Whether results are prefetched.}
        hits:
          type: object
          description: Requests served without the database.
          required: [heap, redis, warmed]
          properties:
            heap: {type: integer}
            redis: {type: integer}
            warmed: {type: integer, description: First reads of prefetched results.}
        misses: {type: integer}
        hitRatio: {type: [number, 'null']}
        byteHitRatio: {type: [number, 'null']}
        loads: {type: integer}
        loadMillisMean: {type: [number, 'null']}
        databaseSecondsSpent: {type: number}
        databaseSecondsSaved: {type: number}
        evictions: {type: integer}
        expired: {type: integer}
        invalidated: {type: integer, description: Removed because a commit changed the result.}
        tooLarge: {type: integer, description: Served but too large to cache.}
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
          description: The hit ratio that each policy would have had, based on a sample of keys.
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
        etaSeconds: {type: number, description: -1 if unknown.}
        waitingFor:
          type: [string, 'null']
          description: What the import is waiting for, such as "the disk is full; about 2.1 GB more is needed".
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
    ApiKey:
      type: object
      required: [id, name, kinds, created, last_used]
      properties:
        id: {type: string, format: uuid}
        name: {type: string}
        kinds: {type: array, items: {$ref: '#/components/schemas/DataKind'}}
        created: {type: string, format: date-time}
        last_used: {type: [string, 'null'], format: date-time, description: Accurate to a minute.}
        key: {type: string, description: 'The secret, shown once.'}
    ApiKeys:
      type: object
      required: [keys]
      properties:
        keys: {type: array, items: {$ref: '#/components/schemas/ApiKey'}}
    SearchMode: {type: string, enum: [words, meaning, hybrid]}
    Highlights:
      type: array
      description: The parts that match, each as start and end (exclusive) in UTF-16 code units.
      items: {type: array, minItems: 2, maxItems: 2, items: {type: integer}}
    SearchResult:
      type: object
      required: [id, kind, source, time, date, title, snippet, title_highlights, highlights, match]
      properties:
        id: {type: string, description: 'For kinds that appear on a day, also the ID in `/api/entries`.'}
        kind: {type: string, description: 'A kind of record, such as `message`, or `trip`.'}
        source: {type: string, description: '`lake` for a derived place or trip, and for your own note.'}
        time: {type: [string, 'null'], format: date-time}
        date: {type: [string, 'null'], format: date, description: 'The local day; the first day of a trip.'}
        title: {type: string, description: 'The whole title as plain text, or empty.'}
        snippet: {type: string, description: 'An excerpt as plain text, or empty.'}
        title_highlights: {$ref: '#/components/schemas/Highlights'}
        highlights: {$ref: '#/components/schemas/Highlights'}
        match: {type: string, enum: [words, meaning, both, filter]}
        person: {type: string, description: 'The first person, such as the sender.'}
        town: {type: string, description: 'Where you were at the time, or where the place is.'}
        country: {type: string, description: ISO 3166-1 alpha-2.}
        place_id: {type: string, description: 'The ID in `/api/places` of a derived place, or of the place of a note.'}
    SearchResults:
      type: object
      required: [results, next, mode, total, counts, text, filters, corrections, indexing]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/SearchResult'}}
        next: {type: [string, 'null']}
        mode: {$ref: '#/components/schemas/SearchMode'}
        total: {type: integer, description: The number of results on all pages.}
        counts:
          type: object
          required: [kinds, years]
          properties:
            kinds: {type: object, additionalProperties: {type: integer}}
            years: {type: object, additionalProperties: {type: integer}}
            days: {type: array, description: The days that have a result., items: {type: string, format: date}}
        text: {type: string, description: The query without the filters recognised in it.}
        filters:
          type: array
          description: The filters recognised in the query. To remove one, cut `start` to `end` out of `q`.
          items:
            type: object
            required: [type, value, start, end]
            properties:
              type: {type: string, enum: [time, kind, person, place]}
              value: {type: string, description: 'For a time, the first and last day, such as `2019-01-01/2019-12-31`, with `..` for an open end.'}
              start: {type: integer}
              end: {type: integer}
        corrections:
          type: array
          description: Words without a match, and the similar words that were searched instead.
          items:
            type: object
            required: [word, suggestion]
            properties:
              word: {type: string}
              suggestion: {type: string}
        notice: {type: string, description: Why the requested mode could not be used.}
        indexing: {type: boolean, description: Whether some data is not in the word index yet.}
    Mailbox:
      type: object
      required: [name, address]
      properties:
        name: {type: string}
        address: {type: string, description: 'In lower case; empty if there is none.'}
    MailThreadRow:
      type: object
      required: [id, time, subject, snippet, labels, hasAttachments, count, senders]
      properties:
        id: {type: string}
        time: {type: [string, 'null'], description: 'A UTC timestamp.'}
        subject: {type: string}
        snippet: {type: string}
        labels: {type: array, items: {type: string}}
        hasAttachments: {type: boolean}
        count: {type: integer}
        senders: {type: array, items: {$ref: '#/components/schemas/Mailbox'}}
    MailThreads:
      type: object
      required: [threads, next, indexing]
      properties:
        threads: {type: array, items: {$ref: '#/components/schemas/MailThreadRow'}}
        next: {type: [string, 'null'], description: 'The `after` of the next page.'}
        indexing: {type: boolean, description: 'Whether threads are still being derived, so that some emails are missing.'}
    MailHeaders:
      type: object
      required: [id, time, subject, snippet, labels, hasAttachments, from, to, cc, bcc]
      properties:
        id: {type: string}
        time: {type: [string, 'null'], description: 'A UTC timestamp.'}
        subject: {type: string}
        snippet: {type: string}
        labels: {type: array, items: {type: string}}
        hasAttachments: {type: boolean}
        from: {type: array, items: {$ref: '#/components/schemas/Mailbox'}}
        to: {type: array, items: {$ref: '#/components/schemas/Mailbox'}}
        cc: {type: array, items: {$ref: '#/components/schemas/Mailbox'}}
        bcc: {type: array, items: {$ref: '#/components/schemas/Mailbox'}}
    MailThread:
      type: object
      required: [id, count, messages, earlier, later, indexing]
      properties:
        id: {type: string}
        count: {type: integer}
        messages: {type: array, items: {$ref: '#/components/schemas/MailHeaders'}}
        earlier: {type: [string, 'null'], description: 'An email on the previous page.'}
        later: {type: [string, 'null'], description: 'An email on the next page.'}
        indexing: {type: boolean, description: 'Whether threads are still being derived, so that some emails are missing.'}
    MailLabels:
      type: object
      required: [labels, indexing]
      properties:
        labels: {type: array, items: {type: string}}
        indexing: {type: boolean, description: 'Whether threads are still being derived, so that some emails are missing.'}
    MailNotice:
      type: object
      required: [code, detail]
      properties:
        code: {type: string}
        detail: {type: string}
    MailAttachment:
      type: object
      required: [part, name, type, bytes, image, inline]
      properties:
        part: {type: [integer, 'null'], description: 'Null if the original is unavailable.'}
        name: {type: string}
        type: {type: string, description: 'As the sender declared it.'}
        bytes: {type: integer}
        image: {type: boolean, description: 'Whether it was detected as a raster image.'}
        inline: {type: boolean, description: 'Whether the HTML shows it.'}
    MailContent:
      type: object
      required: [id, text, html, blockedImages, attachments, notices, unavailable]
      properties:
        id: {type: string}
        text: {type: string}
        html: {type: [string, 'null'], description: 'Sanitised. An inline image has the number of its part in `data-part`.'}
        blockedImages: {type: integer}
        attachments: {type: array, items: {$ref: '#/components/schemas/MailAttachment'}}
        notices: {type: array, items: {$ref: '#/components/schemas/MailNotice'}}
        unavailable: {description: Why the original cannot be read., oneOf: [{$ref: '#/components/schemas/MailNotice'}, {type: 'null'}]}
    ContactRow:
      type: object
      required: [id, name, addresses]
      properties:
        id: {type: string}
        name: {type: string}
        addresses: {type: array, items: {type: string}}
    People:
      type: object
      required: [people, total]
      properties:
        people: {type: array, items: {$ref: '#/components/schemas/ContactRow'}}
        total: {type: integer}
    ContactCard:
      type: object
      required: [id, name, text, links, source]
      properties:
        id: {type: string}
        name: {type: string}
        text: {type: string}
        links: {type: array, items: {type: object, required: [url], properties: {url: {type: string}}}}
        source: {type: string}
    SharedAppointment:
      type: object
      required: [id, time, title, allDay, floating, repeats, cancelled]
      properties:
        id: {type: string}
        time: {type: [string, 'null'], description: 'The first start. All-day and floating times are clock times, written as UTC.'}
        title: {type: string}
        allDay: {type: boolean}
        floating: {type: boolean}
        repeats: {type: boolean}
        cancelled: {type: boolean}
    Person:
      type: object
      required: [id, name, addresses, cards, appointments, moreAppointments]
      properties:
        id: {type: [string, 'null'], description: 'Null for an address that no contact has.'}
        name: {type: string}
        addresses: {type: array, items: {type: string}}
        cards: {type: array, items: {$ref: '#/components/schemas/ContactCard'}}
        appointments: {type: array, items: {$ref: '#/components/schemas/SharedAppointment'}}
        moreAppointments: {type: boolean}
    SearchRecord:
      type: object
      required: [id, kind, source, time, title, text, people, links]
      properties:
        id: {type: string}
        kind: {type: string}
        source: {type: string}
        time: {type: [string, 'null'], format: date-time}
        title: {type: string}
        text: {type: string}
        people: {type: array, items: {type: string}}
        links: {type: array, items: {type: string}}
    SearchStatus:
      type: object
      required: [pending, words, meaning]
      properties:
        pending: {type: integer, description: 0 only if everything committed is searchable in all enabled modes.}
        words:
          type: object
          required: [pending]
          properties:
            indexed: {type: integer}
            pending: {type: integer, description: An estimate of the records that are not indexed yet.}
            problem: {type: string, description: Why indexing has stopped.}
        meaning:
          type: object
          required: [state, model, languages, pending]
          properties:
            state:
              type: string
              enum: ['on', 'off', disabled, unavailable]
              description: '`off` is set by the account, `disabled` by the setting `lake.search.meaning`.'
            reason: {type: string, description: Why it is unavailable.}
            model: {type: string}
            languages: {type: array, description: ISO 639-1 codes., items: {type: string}}
            embedded: {type: integer, description: Records that have an embedding.}
            pending: {type: integer, description: Records that still need one.}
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
        from: {type: [string, 'null'], format: date, description: 'The first changed day, or null if only features without a time changed.'}
        to: {type: [string, 'null'], format: date, description: The day after the last changed day.}
