openapi: 3.1.0
info:
  title: Datapunk Lake
  version: 0.2.0
  summary: The API of a personal data lake.
  description: |
    Times are ISO 8601 in UTC. Coordinates are WGS 84 degrees, longitude first. `from` is inclusive and `to` exclusive.

    Errors are RFC 9457 problem documents with a stable `code` and a human-readable `detail`.

    `x-access` says who may call an operation:

    - `public`: anyone.
    - `visitor`: anyone with the token of a share link, which opens no other operation.
    - `device`: a device with its key.
    - `key`: any account, also with a read-only API key.
    - `member`: any account. The operation sees only that account's data.
    - `owner`: only the administrator, which is account 1. Members get 403.
    - `local`: only commands on the server's own machine, with the local key.
    - `shard`: only another shard, with its key. These operations are not meant for other programs.

    On a sharded lake, a request with another shard's token or key is forwarded there, and the response has that
    shard's address in the header `Lake-Home`. If that shard is down, the response is 503 with `Retry-After`.

    With the local key, the header `Lake-Account` selects an account by ID or percent-encoded name. With any other
    credential, that header is refused.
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
  - name: chats
    description: Conversations, with their messages and calls.
  - name: documents
    description: Documents and attachments, with their text.
  - name: receivers
    description: |
      Endpoints for phones, trackers and programs. A success response means that the data is committed. After 429 or
      503, retry as `Retry-After` specifies.
  - name: shards
    description: Several lakes that share their accounts' numbers and forward requests to each other.
  - name: devices
    description: Phones and trackers that send live data, their keys and their daily logs.
  - name: imports
    description: Importing files and undoing imports.
  - name: connections
    description: Accounts on mail, calendar and contacts servers, which are synced every hour.
  - name: events
    description: Subscriptions and webhooks.
  - name: geofences
    description: Geofences and the family map.
  - name: sharing
    description: Share links and privacy zones.
  - name: maps
    description: Street maps and tile servers.
  - name: session
    description: Authentication and sessions.
  - name: accounts
    description: The members of the lake.
  - name: backups
    description: The second place, the recovery key and verification. Administrator only.
  - name: operation
    description: Health, monitoring, indexes and the cache.
paths:
  /health/live:
    get:
      tags: [operation]
      operationId: live
      x-access: public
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
      x-access: public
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
      x-access: member
      summary: Get the overall health and, for the administrator, that of each component.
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
      x-access: member
      summary: Rebuild all derived data in the background.
      responses:
        '202': {description: The rebuild has started. Responses remain complete while it runs.}
        default: {$ref: '#/components/responses/Problem'}
  /metrics:
    get:
      tags: [operation]
      operationId: metrics
      x-access: owner
      summary: Get all metrics in the Prometheus text format 0.0.4. Administrator only.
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
      x-access: member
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
      x-access: member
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
      x-access: public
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
                token: {type: string, minLength: 1, maxLength: 512, description: 'The access token, or the one-time code from a sign-in link or an invitation.'}
                code: {type: string, description: 'For the invitation of a member with a second factor, as at `POST /api/session/password`.'}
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
                  token: {type: string, description: "A member's access token, only at the first sign-in after the account was added or reset."}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [session]
      operationId: signOut
      x-access: member
      summary: End the current session.
      responses:
        '204':
          description: Signed out. Access tokens remain valid.
        default: {$ref: '#/components/responses/Problem'}
  /api/checklist:
    put:
      tags: [session]
      operationId: setChecklist
      x-access: member
      summary: Dismiss your checklist of the first run, or show it again.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [dismissed], additionalProperties: false, properties: {dismissed: {type: boolean}}}
      responses:
        '200':
          description: The state as it is stored.
          content:
            application/json:
              schema: {type: object, required: [dismissed], properties: {dismissed: {type: boolean}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/display-name:
    put:
      tags: [session]
      operationId: setDisplayName
      x-access: member
      summary: Set or remove your display name.
      description: It is not unique, so show other members the sign-in name beside it.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [displayName]
              additionalProperties: false
              properties:
                displayName: {type: string, maxLength: 64, description: It starts with a letter. An empty string removes it.}
                seen: {$ref: '#/components/schemas/Seen'}
      responses:
        '200':
          description: The name as it is stored.
          content:
            application/json:
              schema:
                type: object
                required: [displayName]
                properties:
                  displayName: {type: [string, 'null']}
        default: {$ref: '#/components/responses/Problem'}
  /api/session/code:
    post:
      tags: [session]
      operationId: createCode
      x-access: local
      summary: Create a one-time sign-in code. Requires the server's local key, which the `link` command uses.
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignInCode'}
        default: {$ref: '#/components/responses/Problem'}
  /api/session/handover:
    post:
      tags: [session]
      operationId: createHandover
      x-access: member
      summary: Create a one-time code that takes this session to another address. The page does so after a move.
      description: >-
        Signing in with the code gives the same session a new secret, and the old secret stops working. The code ends
        with the session. An access token gets `session-needed`.
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignInCode'}
        default: {$ref: '#/components/responses/Problem'}
  /api/session/password:
    get:
      tags: [session]
      operationId: showPasswordUse
      x-access: public
      summary: Find out whether any account here has a password. The sign-in page chooses its form by this.
      security: []
      responses:
        '200':
          description: Whether passwords are in use.
          content:
            application/json:
              schema:
                type: object
                required: [inUse]
                properties:
                  inUse: {type: boolean}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [session]
      operationId: signInWithPassword
      x-access: public
      summary: Create a browser session with a name and a password.
      description: >-
        An unknown name, an account without a password and a wrong password all get 401 `sign-in-failed`. After too
        many of these from an address or for a name, the response is 429 `rate-limited` with `Retry-After`. While 32
        passwords are waiting to be checked, it is 503 `sign-in-busy`. A member of another shard is forwarded there.
        If the account has a second factor, the right password without `code` gets 401 `second-factor-needed`. A code
        is refused with 400 `second-factor-malformed`, 403 `second-factor-wrong`, `second-factor-used` or
        `recovery-code-used`, 409
        `second-factor-key-missing`, or 429 `second-factor-limited` with `Retry-After`.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, password]
              additionalProperties: false
              properties:
                name: {type: string, description: "The account's name, in any case. The administrator's is `owner`."}
                password: {type: string, format: password}
                code: {type: string, description: 'A code from the authenticator app, or a recovery code. Only for an account with a second factor.'}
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
  /api/password:
    get:
      tags: [session]
      operationId: showPassword
      x-access: member
      summary: Find out whether the account has a password.
      responses:
        '200':
          description: The account's name and password status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasswordStatus'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [session]
      operationId: setPassword
      x-access: member
      summary: Set or change the account's password.
      description: >-
        Changing a password ends all other sessions. If `currentNeeded` is true and `current` is missing, the response
        is 403 `sign-in-stale`. A wrong `current` gets 403 `password-wrong`, and counts as a failed sign-in.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [password]
              additionalProperties: false
              properties:
                password: {type: string, format: password, minLength: 12, maxLength: 256}
                current: {type: string, format: password, description: The current password or the access token.}
      responses:
        '200':
          description: The account's name and password status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasswordStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/password/delete:
    post:
      tags: [session]
      operationId: removePassword
      x-access: member
      summary: Remove the account's password, and end all other sessions if it had one.
      description: It is confirmed in the same way as a change.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                current: {type: string, format: password, description: The current password or the access token.}
      responses:
        '200':
          description: The account's name and password status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasswordStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/second-factor:
    get:
      tags: [session]
      operationId: showSecondFactor
      x-access: member
      summary: Find out whether the account has a second factor.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecondFactor'}
        default: {$ref: '#/components/responses/Problem'}
  /api/second-factor/setup:
    post:
      tags: [session]
      operationId: beginSecondFactor
      x-access: member
      summary: Create a secret for an authenticator app.
      description: >-
        It counts only once it is confirmed, and replaces any that is not. Until then, the same session gets the same
        secret again. An account without a password gets 409 `password-needed`, and one with a second factor 409 `second-factor-on`.
      responses:
        '200':
          description: The secret. It is only returned here.
          content:
            application/json:
              schema:
                type: object
                required: [secret, uri, qr]
                properties:
                  secret: {type: string, description: 'In Base32, for TOTP with SHA-1, 6 digits and 30 seconds.'}
                  uri: {type: string, description: The `otpauth` URI that apps read.}
                  qr: {type: array, items: {type: string}, description: 'The rows of its QR code, with 1 for a dark module.'}
        default: {$ref: '#/components/responses/Problem'}
  /api/second-factor/enable:
    post:
      tags: [session]
      operationId: enableSecondFactor
      x-access: member
      summary: Confirm the secret, turn the second factor on, and end all other sessions.
      description: >-
        Without a secret to confirm, the response is 409 `second-factor-not-begun`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SecondFactorConfirmation'}
      responses:
        '200':
          description: The recovery codes. They are only returned here.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecoveryCodes'}
        default: {$ref: '#/components/responses/Problem'}
  /api/second-factor/disable:
    post:
      tags: [session]
      operationId: disableSecondFactor
      x-access: member
      summary: Turn the second factor off.
      description: >-
        Without one, the response is 409 `second-factor-off`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SecondFactorConfirmation'}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecondFactor'}
        default: {$ref: '#/components/responses/Problem'}
  /api/second-factor/recovery-codes:
    post:
      tags: [session]
      operationId: renewRecoveryCodes
      x-access: member
      summary: Replace all recovery codes.
      description: >-
        Without a second factor, the response is 409 `second-factor-off`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SecondFactorConfirmation'}
      responses:
        '200':
          description: The recovery codes. They are only returned here.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecoveryCodes'}
        default: {$ref: '#/components/responses/Problem'}
  /api/second-factor/reset:
    post:
      tags: [session]
      operationId: resetSecondFactor
      x-access: local
      summary: Remove the second factor without a code. Requires the server's local key, which the `second-factor` command uses.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecondFactor'}
        default: {$ref: '#/components/responses/Problem'}
  /api/second-factor/requirement:
    put:
      tags: [session]
      operationId: requireSecondFactor
      x-access: owner
      summary: Set whether the members of this shard must have a second factor.
      description: >-
        The session of a member who lacks one then gets 401 `second-factor-required`, except for setting it up, setting
        a password, linking an identity and signing out. Access tokens and keys keep working.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [required], additionalProperties: false, properties: {required: {type: boolean}}}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecondFactor'}
        default: {$ref: '#/components/responses/Problem'}
  /api/sessions:
    get:
      tags: [session]
      operationId: listSessions
      x-access: member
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
      x-access: member
      summary: End all sessions of the account. Takes effect in all processes within seconds.
      responses:
        '204':
          description: The sessions have ended.
        default: {$ref: '#/components/responses/Problem'}
  /api/sessions/{id}:
    delete:
      tags: [session]
      operationId: endSession
      x-access: member
      summary: End a session. Takes effect in all processes within seconds.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204':
          description: The session has ended.
        default: {$ref: '#/components/responses/Problem'}
  /api/shards:
    get:
      tags: [shards]
      operationId: listShards
      x-access: owner
      summary: Check all shards, and list them with the strategy.
      responses:
        '200': {$ref: '#/components/responses/Shards'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [shards]
      operationId: addShard
      x-access: owner
      summary: Add a shard to this lake, which becomes the coordinator.
      description: Repeating the request with the same name and key is safe, and changes the addresses.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, url, key]
              additionalProperties: false
              properties:
                name: {type: string, pattern: '^[a-z][a-z0-9-]{0,31}$'}
                url: {type: string, description: 'The address for shards, browsers and devices. It needs HTTPS unless it is on loopback.'}
                key: {type: string, description: From `POST /api/shards/key` on the new lake.}
                coordinatorName: {type: string, default: main, description: Only with the first shard.}
                coordinatorUrl: {type: string, description: 'By default the address that the coordinator already has, or `lake.url`.'}
      responses:
        '201': {$ref: '#/components/responses/Shards'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/key:
    post:
      tags: [shards]
      operationId: createShardKey
      x-access: local
      summary: Create the key with which a coordinator can add this lake.
      description: It replaces an unused key. A lake that has joined returns its key again.
      responses:
        '200': {$ref: '#/components/responses/ShardKey'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/strategy:
    put:
      tags: [shards]
      operationId: setShardStrategy
      x-access: owner
      summary: Set the strategy that places new accounts.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ShardStrategy'}
      responses:
        '200': {$ref: '#/components/responses/Shards'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/plan:
    get:
      tags: [shards]
      operationId: planMoves
      x-access: owner
      summary: List the moves that the strategy calls for, and what stands in their way. Changes nothing.
      parameters:
        - {name: drain, in: query, description: Plan for emptying this shard instead., schema: {type: string}}
        - {name: account, in: query, description: Plan one move instead., schema: {type: integer}}
        - {name: shard, in: query, description: The target of that move., schema: {type: string}}
        - {name: leaveServerFiles, in: query, schema: {type: boolean}}
      responses:
        '200':
          description: The plan.
          content:
            application/json:
              schema:
                type: object
                required: [moves, bytes, unplaced]
                properties:
                  moves: {type: array, items: {$ref: '#/components/schemas/PlannedMove'}}
                  bytes: {type: integer}
                  unplaced: {type: array, items: {$ref: '#/components/schemas/UnplacedAccount'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/moves:
    get:
      tags: [shards]
      operationId: listMoves
      x-access: owner
      summary: List the open moves and those of the last 30 days, oldest first.
      responses:
        '200': {$ref: '#/components/responses/Moves'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [shards]
      operationId: queueMoves
      x-access: owner
      summary: Move one account, rebalance all, or drain a shard. Can be repeated.
      description: The moves run one at a time. A single move that cannot begin is refused with the cause.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: Either `account` and `shard`, or `rebalance`, or `drain`.
              additionalProperties: false
              properties:
                account: {type: integer}
                shard: {type: string}
                leaveServerFiles: {type: boolean, description: Move even though files that were imported by path stay behind.}
                rebalance: {type: boolean, enum: [true]}
                drain: {type: string, description: This shard also leaves the hash strategy.}
      responses:
        '202':
          description: The moves are recorded. `moves` is empty if there is nothing to do.
          content:
            application/json:
              schema:
                type: object
                required: [moves, skipped, unplaced]
                properties:
                  moves: {type: array, items: {$ref: '#/components/schemas/AccountMove'}}
                  skipped: {type: array, items: {$ref: '#/components/schemas/PlannedMove'}}
                  unplaced: {type: array, items: {$ref: '#/components/schemas/UnplacedAccount'}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [shards]
      operationId: abortMoves
      x-access: owner
      summary: Abort all moves that have not reached the switch.
      responses:
        '200': {$ref: '#/components/responses/Moves'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/moves/{id}:
    delete:
      tags: [shards]
      operationId: abortMove
      x-access: owner
      summary: Abort a move before its switch.
      parameters:
        - {name: id, in: path, required: true, schema: {type: integer}}
      responses:
        '200': {$ref: '#/components/responses/Moves'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/{name}:
    delete:
      tags: [shards]
      operationId: removeShard
      x-access: owner
      summary: Remove a shard that has no members.
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
      responses:
        '200': {$ref: '#/components/responses/Shards'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/peer/status:
    get:
      tags: [shards]
      operationId: describeShard
      x-access: shard
      summary: Get the version, size and health of this shard.
      security: [{shardKey: []}]
      responses:
        '200': {$ref: '#/components/responses/ShardInternal'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/peer/lookup:
    post:
      tags: [shards]
      operationId: lookUpOnShard
      x-access: shard
      summary: Ask whether this shard has a credential's hash or a member.
      security: [{shardKey: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
      responses:
        '200': {$ref: '#/components/responses/ShardInternal'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/peer/password:
    post:
      tags: [shards]
      operationId: findPasswordOnShard
      x-access: shard
      summary: Ask for the salt and cost of a member's password hash, by name.
      security: [{shardKey: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
      responses:
        '200': {$ref: '#/components/responses/ShardInternal'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/peer/residences:
    post:
      tags: [shards]
      operationId: listShardResidences
      x-access: shard
      summary: Ask whether this shard is the home of some accounts, and with which epoch.
      security: [{shardKey: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
      responses:
        '200': {$ref: '#/components/responses/ShardInternal'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/peer/moves/{id}/{step}:
    post:
      tags: [shards]
      operationId: runMoveStep
      x-access: shard
      summary: Run a step of a move. Only for the coordinator.
      security: [{shardKey: []}]
      parameters:
        - $ref: '#/components/parameters/AccountId'
        - {name: step, in: path, required: true, schema: {type: string, enum: [find, inspect, measure, offer, receive, originals, fence, rows, leave, activate, release]}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
      responses:
        '200':
          description: A line with the progress for each second, and a last one with the result or fault.
          content:
            application/x-ndjson: {}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/peer/copies/{id}/{part}:
    get:
      tags: [shards]
      operationId: downloadMovingAccount
      x-access: shard
      summary: Download a part of an account. Only for the shard that it is moving to.
      security: [{shardKey: []}]
      parameters:
        - $ref: '#/components/parameters/AccountId'
        - {name: part, in: path, required: true, description: '`rows`, `originals`, or the SHA-256 of an original.', schema: {type: string}}
        - {name: epoch, in: query, required: true, schema: {type: integer}}
      responses:
        '200':
          description: The part.
          content:
            application/octet-stream: {}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/peer/list:
    put:
      tags: [shards]
      operationId: sendShardList
      x-access: shard
      summary: Store the list of shards. Only for the coordinator.
      security: [{shardKey: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
      responses:
        '200': {$ref: '#/components/responses/ShardInternal'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [shards]
      operationId: releaseShard
      x-access: shard
      summary: Make this shard a standalone lake. Only for the coordinator.
      security: [{shardKey: []}]
      responses:
        '200': {$ref: '#/components/responses/ShardInternal'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/peer/accounts:
    get:
      tags: [shards]
      operationId: listShardAccounts
      x-access: shard
      summary: List this shard's accounts. Only for the coordinator.
      security: [{shardKey: []}]
      responses:
        '200': {$ref: '#/components/responses/ShardInternal'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/peer/accounts/{id}:
    put:
      tags: [shards]
      operationId: createShardAccount
      x-access: shard
      summary: Create a member with this ID, unless it exists. Only for the coordinator.
      security: [{shardKey: []}]
      parameters:
        - $ref: '#/components/parameters/AccountId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
      responses:
        '200': {$ref: '#/components/responses/ShardInternal'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shards/peer/accounts/{id}/{action}:
    post:
      tags: [shards]
      operationId: manageShardAccount
      x-access: shard
      summary: Do what `/api/accounts/{id}/{action}` does. Only for the coordinator.
      security: [{shardKey: []}]
      parameters:
        - $ref: '#/components/parameters/AccountId'
        - {name: action, in: path, required: true, schema: {type: string, enum: [invitation, reset, disable, enable, contents, delete]}}
      responses:
        '200': {$ref: '#/components/responses/ShardInternal'}
        default: {$ref: '#/components/responses/Problem'}
  /api/accounts:
    get:
      tags: [accounts]
      operationId: listAccounts
      x-access: owner
      summary: List all accounts, oldest first.
      responses:
        '200':
          description: The accounts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Accounts'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [accounts]
      operationId: addAccount
      x-access: owner
      summary: Add a member and create an invitation.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              additionalProperties: false
              properties:
                name: {type: string, maxLength: 64, description: 'Starts with a letter, and is unique regardless of case.'}
                home:
                  description: Where the member lives, as a country or a position. Only for a sharded lake; the region strategy needs it.
                  type: object
                  additionalProperties: false
                  properties:
                    country: {type: string, description: An ISO 3166-1 alpha-2 code.}
                    lat: {type: number}
                    lon: {type: number}
                seconds: {$ref: '#/components/schemas/InvitationSeconds'}
      responses:
        '201': {$ref: '#/components/responses/Invited'}
        default: {$ref: '#/components/responses/Problem'}
  /api/accounts/{id}/invitation:
    post:
      tags: [accounts]
      operationId: inviteAccount
      x-access: owner
      summary: Create an invitation for a member. Earlier invitations stop working.
      parameters:
        - $ref: '#/components/parameters/AccountId'
      requestBody: {$ref: '#/components/requestBodies/Invitation'}
      responses:
        '200': {$ref: '#/components/responses/Invited'}
        default: {$ref: '#/components/responses/Problem'}
  /api/accounts/{id}/reset:
    post:
      tags: [accounts]
      operationId: resetAccount
      x-access: owner
      summary: Revoke a member's access token, sessions and API keys, and create an invitation. Data and devices are kept.
      parameters:
        - $ref: '#/components/parameters/AccountId'
      requestBody: {$ref: '#/components/requestBodies/Invitation'}
      responses:
        '200': {$ref: '#/components/responses/Invited'}
        default: {$ref: '#/components/responses/Problem'}
  /api/accounts/{id}/disable:
    post:
      tags: [accounts]
      operationId: disableAccount
      x-access: owner
      summary: Stop a member's token, sessions, API keys, devices, watched folders and webhooks, in all processes within 10 seconds.
      parameters:
        - $ref: '#/components/parameters/AccountId'
      responses:
        '200': {$ref: '#/components/responses/AccountChanged'}
        default: {$ref: '#/components/responses/Problem'}
  /api/accounts/{id}/enable:
    post:
      tags: [accounts]
      operationId: enableAccount
      x-access: owner
      summary: Enable a disabled member. Everything that was stopped works again.
      parameters:
        - $ref: '#/components/parameters/AccountId'
      responses:
        '200': {$ref: '#/components/responses/AccountChanged'}
        default: {$ref: '#/components/responses/Problem'}
  /api/accounts/{id}/contents:
    get:
      tags: [accounts]
      operationId: countAccountContents
      x-access: owner
      summary: Count what deleting a member would remove.
      parameters:
        - $ref: '#/components/parameters/AccountId'
      responses:
        '200':
          description: The account and its counts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountContents'}
        default: {$ref: '#/components/responses/Problem'}
  /api/accounts/{id}/delete:
    post:
      tags: [accounts]
      operationId: deleteAccount
      x-access: owner
      summary: Permanently delete a member with all data. Backups are not changed.
      description: |
        Access is revoked before the response. The account is then listed as `deleting` until its data is removed, which
        takes at least 10 seconds and resumes after a restart. Repeating the request meanwhile has no effect.
      parameters:
        - $ref: '#/components/parameters/AccountId'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              additionalProperties: false
              properties:
                name: {type: string, description: "The account's name, as confirmation."}
      responses:
        '202': {$ref: '#/components/responses/AccountChanged'}
        default: {$ref: '#/components/responses/Problem'}
  /api/oidc:
    get:
      tags: [session]
      operationId: showOidcProvider
      x-access: public
      summary: Get the name of the OpenID Connect provider.
      security: []
      responses:
        '200':
          description: The provider, which is not contacted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OidcStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/oidc/sign-in/start:
    post:
      tags: [session]
      operationId: startOidcSignIn
      x-access: public
      summary: Start a sign-in through the provider.
      description: |
        The provider returns the browser to `/oidc-callback` at the origin of this request, with a state and a code.
        Fails with `oidc-off`, `oidc-unreachable` or `oidc-failed`.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OidcStart'}
      responses:
        '200':
          description: Where to send the browser.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OidcRedirect'}
        default: {$ref: '#/components/responses/Problem'}
  /api/oidc/sign-in:
    post:
      tags: [session]
      operationId: signInWithOidc
      x-access: public
      summary: Create a browser session for a linked identity.
      description: |
        Fails with `oidc-state-wrong`, `oidc-code-refused`, `oidc-failed`, `identity-unknown` or `account-disabled`. If the
        account is on another shard, the response is 409 `shard-elsewhere` with its `url`, where a new sign-in must start.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OidcCallback'}
      responses:
        '200':
          description: The new session.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OidcSession'}
        default: {$ref: '#/components/responses/Problem'}
  /api/oidc/link/start:
    post:
      tags: [session]
      operationId: startOidcLink
      x-access: member
      summary: Start to link an identity.
      description: |
        Requires a browser session that is less than 15 minutes old, and fails with `sign-in-stale` otherwise.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OidcStart'}
      responses:
        '200':
          description: Where to send the browser.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OidcRedirect'}
        default: {$ref: '#/components/responses/Problem'}
  /api/oidc/link:
    post:
      tags: [session]
      operationId: linkOidcIdentity
      x-access: member
      summary: Link an identity to the account.
      description: |
        Only the session that started the flow can complete it. Fails with `identity-taken` if another account has the identity.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OidcCallback'}
      responses:
        '200':
          description: The linked identity.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OidcIdentity'}
        default: {$ref: '#/components/responses/Problem'}
  /api/oidc/identities:
    get:
      tags: [session]
      operationId: listOidcIdentities
      x-access: member
      summary: List linked identities, oldest first.
      responses:
        '200':
          description: The identities.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OidcIdentities'}
        default: {$ref: '#/components/responses/Problem'}
  /api/oidc/identities/{id}:
    delete:
      tags: [session]
      operationId: unlinkOidcIdentity
      x-access: member
      summary: Unlink an identity, and end the other sessions that it has opened.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204':
          description: The identity is unlinked.
        default: {$ref: '#/components/responses/Problem'}
  /api/keys:
    get:
      tags: [session]
      operationId: listKeys
      x-access: member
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
      x-access: member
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
                expires:
                  type: [string, 'null']
                  format: date-time
                  description: At most 10 years ahead. By default, the key never expires.
      responses:
        '201':
          description: The key. Only this response contains `key`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NewApiKey'}
        default: {$ref: '#/components/responses/Problem'}
  /api/keys/{id}:
    delete:
      tags: [session]
      operationId: revokeApiKey
      x-access: member
      summary: Revoke an API key. Takes effect at once in all processes.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204':
          description: The key is revoked.
        default: {$ref: '#/components/responses/Problem'}
  /api/audit:
    get:
      tags: [session]
      operationId: listAuditEntries
      x-access: member
      summary: List the account's own audit log, newest first.
      parameters:
        - {name: category, in: query, schema: {$ref: '#/components/schemas/AuditCategory'}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: The value of `next` from the previous page., schema: {type: string}}
      responses:
        '200':
          description: One page of entries.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditEntries'}
        default: {$ref: '#/components/responses/Problem'}
  /api/summary:
    get:
      tags: [lake]
      operationId: summary
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
      summary: List items (stays, paths, places, notes, web visits and more) in time order. Items without a time come last.
      description: A page of very large items ends before `limit`, at about 68 MB with the default heap. Follow `next`.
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
      x-access: member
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
      x-access: member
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
              schema: {allOf: [{$ref: '#/components/schemas/Entry'}], required: [statements]}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search:
    get:
      tags: [search]
      operationId: search
      x-access: key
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
        - {name: mode, in: query, description: 'By default, hybrid if the model knows the language of the query, otherwise words. With the photo model, `meaning` and the kind `photos` give the 200 closest photos, however weak.', schema: {$ref: '#/components/schemas/SearchMode'}}
        - {name: parse, in: query, description: 'Whether to recognise filters in `q`, such as "in Tokyo 2019". By default, only without `mode`.', schema: {type: boolean}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 20}}
        - {$ref: '#/components/parameters/After'}
        - {name: sort, in: query, description: The order of the results., schema: {type: string, enum: [relevance, newest, oldest], default: relevance}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: zone, in: query, description: Time zone for dates in `q` and in the counts., schema: {type: string, default: UTC}}
        - {name: kind, in: query, description: 'Comma-separated kinds of results, such as `message`, or kinds of data, such as `web`.', schema: {type: string}}
        - {name: person, in: query, description: 'A `PersonId`, or part of a name or address. A contact''s full name means that person in all sources, without namesakes.', schema: {type: string}}
        - {name: place, in: query, description: 'A country, region, town or named place where you were at the time.', schema: {type: string}}
        - {name: like, in: query, description: 'The ID of a result, to find similar ones. With the photo model, a photo gives the 200 closest pictures.', schema: {type: string}}
        - {name: days, in: query, description: Whether to add `counts.days`., schema: {type: boolean, default: false}}
        - {name: answer, in: query, description: 'Whether to add `answer`, `unanswered` or `not_understood` to the first page if `q` is a question.', schema: {type: boolean, default: true}}
        - {name: quotes, in: query, description: 'Whether to add `quotes` to the first page if `q` is a question without an answer. By default, the same as `answer`.', schema: {type: boolean}}
        - {name: wait, in: query, description: 'Whether to wait 50 seconds for the answer instead of four, before it is `late`.', schema: {type: boolean, default: false}}
      responses:
        '200': {$ref: '#/components/responses/SearchResults'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [search]
      operationId: searchWithBody
      x-access: key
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
  /api/search/quotes:
    get:
      tags: [search]
      operationId: findQuotes
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: Find the passages of emails, documents, notes and chats that answer a question best.
      description: |
        These are the `quotes` of `/api/search`, for a client that shows its results first. The route does not check
        whether the question has an exact answer. Keywords that are no question get an empty list.
      parameters:
        - {name: q, in: query, description: 'A question in English or German.', schema: {type: string, maxLength: 4000}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: zone, in: query, description: Time zone for dates in `q`., schema: {type: string, default: UTC}}
        - {name: kind, in: query, description: As in `/api/search`., schema: {type: string}}
        - {name: person, in: query, description: As in `/api/search`., schema: {type: string}}
        - {name: place, in: query, description: As in `/api/search`., schema: {type: string}}
      responses:
        '200': {$ref: '#/components/responses/Quotes'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [search]
      operationId: findQuotesWithBody
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: Find the passages that answer a question, with the parameters in a JSON body.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: The parameters of `GET /api/search/quotes`.
            example: {q: what is my membership number}
      responses:
        '200': {$ref: '#/components/responses/Quotes'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search/immich:
    get:
      tags: [search]
      operationId: searchImmich
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: Find photos by what they show, through Immich's smart search.
      description: |
        If `smartSearch` is on, the query without its filters is sent to the connected server. The filters are those of
        `/api/search`. Immich returns its closest photos even if none shows the subject. Fails with `immich-failed` (502)
        if the server refuses, or does not answer within 25 seconds.
      parameters:
        - {name: q, in: query, description: 'The subject and any filters, such as "dog in Berlin 2019".', schema: {type: string, maxLength: 4000}}
        - {name: language, in: query, description: 'The language of the subject, such as `de`. Only Immich''s NLLB models use it.', schema: {type: string}}
        - {name: parse, in: query, description: Whether to recognise filters in `q`., schema: {type: boolean, default: true}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: zone, in: query, description: Time zone for dates in `q`., schema: {type: string, default: UTC}}
        - {name: kind, in: query, description: 'Comma-separated kinds. Unless they include photos, Immich is not asked.', schema: {type: string}}
        - {name: person, in: query, description: Part of the name of a person in the photo., schema: {type: string}}
        - {name: place, in: query, description: 'A country, region, town or named place.', schema: {type: string}}
      responses:
        '200': {$ref: '#/components/responses/ImmichResults'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [search]
      operationId: searchImmichWithBody
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: Find photos by what they show, with the parameters in a JSON body.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: The parameters of `GET /api/search/immich`.
            example: {q: dog in Berlin 2019, limit: 5}
      responses:
        '200': {$ref: '#/components/responses/ImmichResults'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search/record:
    get:
      tags: [search]
      operationId: searchRecord
      x-access: key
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
  /api/answers:
    get:
      tags: [search]
      operationId: answerQuestion
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: Answer a structured question about your history.
      description: |
        The fields of an `interpretation` are the parameters that ask it again. Days and times are those of the place
        where you were. Unknown parameters are refused. A combination without a meaning fails with `question-invalid`,
        an unknown name with `name-unknown`, and data that the key may not read with `api-key-forbidden`.
      parameters:
        - {name: operation, in: query, required: true, description: '`at` gives the stays of up to seven days, `list` the records themselves, and `next` the coming appointment or birthday. `compare` needs `sides`.', schema: {type: string, enum: [at, first, last, count, total, average, largest, rank, list, smallest, compare, next]}}
        - {name: subject, in: query, required: true, description: 'What the question is about. `watches` are films, episodes and videos, `events` are appointments, and `encounters` are past appointments and photos with other people. `spending` adds up payments, and `purchases` are bookings and orders with their prices.', schema: {type: string, enum: [visits, days, countries, trips, moves, contact, workouts, steps, sleep, plays, photos, watches, events, posts, searches, pages, notes, health, homes, encounters, birthdays, spending, purchases]}}
        - {name: measure, in: query, description: 'What is added up or compared. Each subject has a default. `value` is that of a health series; `heart_rate`, `energy` and `elevation` are for `workouts`, and `amount` is money.', schema: {type: string, enum: [count, distance, duration, days, nights, value, heart_rate, energy, elevation, amount]}}
        - {name: by, in: query, description: 'The rows of a rank, the different things to count, or the unit of an average.', schema: {type: string, enum: [day, week, month, year, weekday, place, town, country, person, artist, track, mode, sport, hour, title]}}
        - {name: from, in: query, description: 'The first local day.', schema: {type: string, format: date}}
        - {name: to, in: query, description: 'The last local day, which is included.', schema: {type: string, format: date}}
        - {name: time, in: query, description: 'The local time as HH:mm, for `at`.', schema: {type: string}}
        - {name: place, in: query, description: 'A country, region, town or named place.', schema: {type: string}}
        - {name: place_id, in: query, description: 'An ID from `/api/places`, or the ISO code of a country. It overrides `place`.', schema: {type: string}}
        - {name: person, in: query, description: 'A name, for `contact`, `events`, `photos`, `encounters` and `birthdays`.', schema: {type: string}}
        - {name: person_id, in: query, description: 'A `PersonId`. It overrides `person`.', schema: {type: string}}
        - {name: channel, in: query, description: 'For `contact`. `written` is email and chat together.', schema: {type: string, enum: [email, chat, call, written]}}
        - {name: service, in: query, description: 'For `contact`, `plays`, `watches`, `posts`, `searches` and `pages`.', schema: {type: string, enum: [whatsapp, telegram, sms, imessage, netflix, youtube, spotify, x, facebook, instagram, chrome, firefox, safari]}}
        - {name: direction, in: query, description: '`sent` or `received` for `contact`; `to` or `from` the place for `moves`.', schema: {type: string, enum: [sent, received, to, from]}}
        - {name: mode, in: query, description: 'For `moves`.', schema: {type: string, enum: [walk, run, cycle, car, bus, train, ferry, plane]}}
        - {name: sport, in: query, description: 'For `workouts`.', schema: {type: string, enum: [run, ride, walk, swim, ski, row, other, hike, yoga, strength]}}
        - {name: artist, in: query, description: 'For `plays`.', schema: {type: string}}
        - {name: track, in: query, description: 'For `plays`.', schema: {type: string}}
        - {name: weekdays, in: query, description: 'Comma-separated days, such as `saturday,sunday`.', schema: {type: string}}
        - {name: kind, in: query, description: 'For `health`, a series of `/api/vitals`. For `sleep`, one of `deep_sleep`, `rem_sleep`, `light_sleep` and `awake`. For `watches`, `film` or `episode`. For `visits` and `days`, a kind of place such as `museum`. For `purchases`, `hotel`, `flight`, `train`, `bus`, `car`, `event`, `restaurant`, `order`, or `booking` for all but orders.', schema: {type: string}}
        - {name: title, in: query, description: 'Words of a title or series, for `watches`, `events`, `searches`, `pages`, `notes`, `trips`, `workouts` and `purchases`. For `spending`, words of the counterparty, or else of the purpose.', schema: {type: string}}
        - {name: currency, in: query, description: 'For `spending` and `purchases`, only the records in this currency, such as `EUR`.', schema: {type: string}}
        - {name: shows, in: query, description: 'What photos seem to show, for a plain count of `photos`. It needs the photo model.', schema: {type: string}}
        - {name: hours, in: query, description: 'Local times such as `15:00-18:00`, without the end. They may cross midnight, or end at `24:00`.', schema: {type: string}}
        - {name: min, in: query, description: 'The smallest amount that counts, in the base unit of `bounded`.', schema: {type: number}}
        - {name: max, in: query, description: 'The largest amount that counts, in the base unit of `bounded`.', schema: {type: number}}
        - {name: bounded, in: query, description: 'The measure that `min` and `max` apply to. `count` limits the number of records per day. With `operation=count`, `measure=days` and `by=day`, the total of each day is limited.', schema: {type: string, enum: [count, distance, duration, days, nights, value, heart_rate, energy, elevation, amount]}}
        - {name: without, in: query, description: 'Whether to count the days that have no matching record.', schema: {type: boolean, default: false}}
        - {name: related, in: query, description: 'A JSON object with the parameters of a second question, such as `{"subject":"workouts","sport":"run"}`. Its records are the anchors: one for `first`, `last`, `next`, `largest` and `smallest`, and all for the default `list`.', schema: {type: string}}
        - {name: relation, in: query, description: 'How the records of the question lie relative to an anchor. `since` begins with its first day. It is required with `related`.', schema: {type: string, enum: [during, same-day, before, after, since]}}
        - {name: related_days, in: query, description: 'A day such as `1` or a range such as `1-7`, counted from each anchor, for `before` and `after`; `0` is the rest of its own day. For `same-day`, they count from its first day, and may be `last`.', schema: {type: string}}
        - {name: related_unique, in: query, description: Whether several anchors are offered as candidates instead of being used together., schema: {type: boolean, default: false}}
        - {name: related_start, in: query, description: Chooses the anchor that begins at this time., schema: {type: string, format: date-time}}
        - {name: sides, in: query, description: 'For `compare`, a JSON list of two to four objects with the parameters that differ, such as `[{"mode":"cycle"},{"mode":"car"}]`. The operation of a side is `total` unless it names `count` or `average`.', schema: {type: string}}
        - {name: zone, in: query, description: The time zone of today and of days without a known location., schema: {type: string, default: UTC}}
        - {name: offset, in: query, description: The number of rows to skip., schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, description: 'The number of rows. By default, JSON has ten, or all countries or stays, and CSV has all rows.', schema: {type: integer, minimum: 1, maximum: 1000}}
        - name: format
          in: query
          description: |
            `csv` downloads the rows, or the one value. It fails with `question-unanswered` if there is no answer, and
            with `answer-too-long` if there are more than 20,000 rows.
          schema: {type: string, enum: [json, csv], default: json}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The answer, or the reason why there is none.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AnswerOutcome'}
            text/csv:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /api/answers/suggestions:
    get:
      tags: [search]
      operationId: suggestQuestions
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: List a few questions that your data can answer.
      description: While the account has the sample data, these are six questions about it, if the caller may read their kinds.
      parameters:
        - {name: language, in: query, description: The language of the questions., schema: {type: string, enum: [en, de], default: en}}
        - {name: zone, in: query, description: The time zone of today., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: Texts for the parameter `q` of `/api/search`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SuggestedQuestions'}
        default: {$ref: '#/components/responses/Problem'}
  /api/topics:
    get:
      tags: [search]
      operationId: listTopics
      x-access: member
      summary: List the topics that have records, such as music or films.
      parameters:
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The topics.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Topics'}
        default: {$ref: '#/components/responses/Problem'}
  /api/topics/{topic}:
    get:
      tags: [search]
      operationId: summariseTopic
      x-access: member
      summary: Count the records of a topic by day and service, with top lists.
      description: |
        What several sources have counts once. Skipped plays, redirects, and the previews and viewing profiles that the
        user has not chosen are left out. A recurring appointment counts once, on its first date.
      parameters:
        - {$ref: '#/components/parameters/Topic'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/TopicService'}
        - {$ref: '#/components/parameters/TopicRow'}
        - {$ref: '#/components/parameters/LakeGeneration'}
        - {name: zone, in: query, description: The time zone of days and of records without one., schema: {type: string, default: UTC}}
      responses:
        '200':
          description: The figures.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TopicSummary'}
        default: {$ref: '#/components/responses/Problem'}
  /api/topics/{topic}/records:
    get:
      tags: [search]
      operationId: listTopicRecords
      x-access: member
      summary: List the counted records of a topic, the latest first.
      parameters:
        - {$ref: '#/components/parameters/Topic'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/TopicService'}
        - {$ref: '#/components/parameters/TopicRow'}
        - {$ref: '#/components/parameters/LakeGeneration'}
        - {name: zone, in: query, description: The time zone of days and of records without one., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/After'}
        - {name: limit, in: query, description: Records on a page., schema: {type: integer, minimum: 1, maximum: 100, default: 50}}
      responses:
        '200':
          description: One page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TopicRecords'}
        default: {$ref: '#/components/responses/Problem'}
  /api/payments:
    get:
      tags: [search]
      operationId: listPayments
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: List payments, the latest booking day first, with monthly totals for each currency.
      description: A key needs `money`. Amounts are exact decimals in strings, and are never converted.
      parameters:
        - {name: q, in: query, description: 'Each word must be part of the counterparty or purpose, or be the amount. `12` finds 12.00 to 12.99, and `12,50` finds 12.50.', schema: {type: string, maxLength: 200}}
        - {name: from, in: query, description: The first booking day., schema: {type: string, format: date}}
        - {name: to, in: query, description: The day after the last booking day., schema: {type: string, format: date}}
        - {name: account, in: query, description: One of `totals.accounts`., schema: {type: string}}
        - {name: currency, in: query, description: An ISO 4217 code., schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PaymentList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/payments/{id}/links:
    get:
      tags: [search]
      operationId: readPaymentLinks
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: Get what a booked payment counts as, its place and receipt, and what else it could be linked to.
      description: A key needs `money`, and `places`, `bookings` or `mail` for what comes from those. A pending payment is `payment-unknown`.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - {$ref: '#/components/parameters/PhotoZone'}
      responses:
        '200':
          description: The links.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PaymentLinks'}
        default: {$ref: '#/components/responses/Problem'}
  /api/spending:
    get:
      tags: [search]
      operationId: addUpSpending
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: Add up what was spent, without transfers between own accounts and less refunds.
      description: A key needs `money`, and `places` for anything about places.
      parameters:
        - {name: from, in: query, description: The first day., schema: {type: string, format: date}}
        - {name: to, in: query, description: The day after the last one., schema: {type: string, format: date}}
        - {name: trip, in: query, description: 'If true, only expenses with a place count, by the day on which the user was there.', schema: {type: boolean, default: false}}
        - {name: place, in: query, description: The ID of a place., schema: {type: string}}
        - {name: limit, in: query, description: How many expenses are listed., schema: {type: integer, minimum: 0, maximum: 1000, default: 20}}
        - {$ref: '#/components/parameters/PhotoZone'}
      responses:
        '200':
          description: The sums, and the latest expenses.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Spending'}
        default: {$ref: '#/components/responses/Problem'}
  /api/bookings:
    get:
      tags: [search]
      operationId: listBookings
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: List the bookings that overlap some days, the earliest first.
      description: A key needs `bookings`. Those without a day are listed only without `from` and `to`.
      parameters:
        - {name: from, in: query, description: The first day., schema: {type: string, format: date}}
        - {name: to, in: query, description: The day after the last one., schema: {type: string, format: date}}
        - {name: offset, in: query, schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {$ref: '#/components/parameters/PhotoZone'}
      responses:
        '200':
          description: One page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BookingList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/mail/threads:
    get:
      tags: [mail]
      operationId: mailThreads
      x-access: member
      summary: List email threads, newest first.
      description: A thread is listed if one of its emails meets all filters, at the time of the newest such email.
      parameters:
        - {name: label, in: query, description: 'A Gmail label.', schema: {type: string}}
        - {name: junk, in: query, description: 'If false, spam and trash are left out, unless that is the `label`.', schema: {type: boolean, default: true}}
        - {name: person, in: query, description: 'A `PersonId` or a unique name. All aliases of that person count.', schema: {type: string}}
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
      x-access: member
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
      x-access: member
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
      x-access: member
      summary: Get the sanitised and masked content of an email.
      parameters:
        - {name: images, in: query, description: 'Whether remote images have their unmasked address in `data-remote`. The lake never requests it.', schema: {type: boolean, default: false}}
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
      x-access: member
      summary: Download an email as an .eml file. Secrets are not masked.
      parameters:
        - {$ref: '#/components/parameters/LakeEndMark'}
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
      x-access: member
      summary: Download an attachment or inline image. Secrets are not masked.
      parameters:
        - {$ref: '#/components/parameters/LakeEndMark'}
        - {name: id, in: path, required: true, description: 'The ID of an email, from a thread, an entry or a search result.', schema: {type: string}}
        - {name: part, in: path, required: true, description: The `part` of an attachment., schema: {type: integer, minimum: 0}}
      responses:
        '200':
          description: The file, as a detected raster image type or application/octet-stream.
          content:
            '*/*':
              schema: {type: string, format: binary}
        default: {$ref: '#/components/responses/Problem'}
  /api/chats:
    get:
      tags: [chats]
      operationId: conversations
      x-access: member
      summary: List conversations, latest first.
      parameters:
        - {name: q, in: query, description: 'Words that the title, the name of the contact or the addresses must contain.', schema: {type: string}}
        - {name: service, in: query, description: 'Only the conversations of this service.', schema: {type: string}}
        - {name: person, in: query, description: 'A `PersonId` or a unique name. All aliases of that person count.', schema: {type: string}}
        - {name: offset, in: query, description: 'The number of conversations to skip.', schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, description: 'The number of conversations.', schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
      responses:
        '200':
          description: A page of conversations.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Conversations'}
        default: {$ref: '#/components/responses/Problem'}
  /api/chats/messages/{id}:
    get:
      tags: [chats]
      operationId: locateChatMessage
      x-access: member
      summary: Find the conversation of a message or call.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a message, an entry or a search result.', schema: {type: string}}
      responses:
        '200':
          description: Where the message is.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChatMessageLocation'}
        default: {$ref: '#/components/responses/Problem'}
  /api/chats/{id}:
    get:
      tags: [chats]
      operationId: conversation
      x-access: member
      summary: Get a conversation with its counts by month.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a conversation.', schema: {type: string, format: uuid}}
        - {name: zone, in: query, description: 'The time zone of days and months. Times without a zone count as they are written.', schema: {type: string, default: UTC}}
      responses:
        '200':
          description: The conversation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConversationDetails'}
        default: {$ref: '#/components/responses/Problem'}
  /api/chats/{id}/messages:
    get:
      tags: [chats]
      operationId: chatMessages
      x-access: member
      summary: List consecutive messages and calls of a conversation, oldest first.
      description: Give at most one of `before`, `after`, `around` and `date`. Without any, the page is the last one.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a conversation.', schema: {type: string, format: uuid}}
        - {name: before, in: query, description: 'The ID of the message that follows the page.', schema: {type: string}}
        - {name: after, in: query, description: 'The ID of the message that precedes the page.', schema: {type: string}}
        - {name: around, in: query, description: 'The ID of the message in the middle of the page.', schema: {type: string}}
        - {name: date, in: query, description: 'The first message on or after this day is in the middle of the page, or else the last one.', schema: {type: string, format: date}}
        - {name: zone, in: query, description: 'The time zone of days and months. Times without a zone count as they are written.', schema: {type: string, default: UTC}}
        - {name: limit, in: query, description: 'The number of messages. A page with very long texts has fewer.', schema: {type: integer, minimum: 1, maximum: 500, default: 100}}
      responses:
        '200':
          description: A page of messages.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChatMessages'}
        default: {$ref: '#/components/responses/Problem'}
  /api/people:
    get:
      tags: [search]
      operationId: people
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: List your contacts, and everybody whom you have written to or called.
      description: A key gets only the people, dates and counts from the data that it may read.
      parameters:
        - {name: sort, in: query, description: The order of the people., schema: {type: string, enum: [name, recent, frequent], default: name}}
        - {name: zone, in: query, description: 'Your time zone.', schema: {type: string, default: UTC}}
        - {name: q, in: query, description: 'Words that the names, addresses or details must contain.', schema: {type: string}}
        - {name: offset, in: query, description: 'The number of people to skip.', schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, description: 'The number of people.', schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
      responses:
        '200':
          description: A page of people.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PeoplePage'}
        default: {$ref: '#/components/responses/Problem'}
  /api/people/{id}:
    get:
      tags: [mail]
      operationId: person
      x-access: member
      summary: Get the cards of one contact, and the appointments of their addresses, newest first.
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
  /api/people/{id}/aliases:
    get:
      tags: [search]
      operationId: personAliases
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: Get a person's names, addresses and numbers.
      description: |
        Fails with `person-unknown` or `person-ambiguous` unless `id` means exactly one person. To change the aliases,
        add the correction `link-person` or `unlink-person`.
      parameters:
        - {name: id, in: path, required: true, description: 'A `PersonId`, or a name that only one person has.', schema: {type: string}}
      responses:
        '200':
          description: The person, as far as the caller may read their records.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LinkedPerson'}
        default: {$ref: '#/components/responses/Problem'}
  /api/people/{id}/portrait:
    get:
      tags: [search]
      operationId: personPortrait
      x-access: member
      summary: Get a person's largest face in any photo, as a square JPEG.
      description: Fails with `person-unknown` or `person-ambiguous` unless `id` means exactly one person.
      parameters:
        - {name: id, in: path, required: true, description: 'A `PersonId`, or a name that only one person has.', schema: {type: string}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The portrait, with 192 pixels on each side.
          content:
            image/jpeg: {}
        '204':
          description: No photo that can be shown marks the person's face.
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/people/{id}/history:
    get:
      tags: [search]
      operationId: personHistory
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: Get a person with the dates and counts of their records in all sources.
      description: |
        To list the records themselves, use `/api/search?person=ID&sort=newest`.
      parameters:
        - {name: id, in: path, required: true, description: 'A `PersonId`, or a name that only one person has.', schema: {type: string}}
        - {name: zone, in: query, description: 'The time zone in which years are counted.', schema: {type: string, default: UTC}}
      responses:
        '200':
          description: The person, as far as the caller may read their records.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PersonHistory'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search/status:
    get:
      tags: [search]
      operationId: searchStatus
      x-access: key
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
      x-access: member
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
  /api/search/models:
    get:
      tags: [search]
      operationId: listSearchModels
      x-access: owner
      summary: List the embedding models.
      description: Administrator only. The files and the download are those of the process that answers.
      responses:
        '200': {$ref: '#/components/responses/SearchModels'}
        default: {$ref: '#/components/responses/Problem'}
  /api/ask:
    get:
      tags: [search]
      operationId: askStatus
      x-access: member
      summary: Get the lake's language model, and the kinds of data that you let it read.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AskStatus'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [search]
      operationId: ask
      x-access: member
      summary: Ask the language model a question, which it answers with the read-only tools.
      description: |
        With `Accept: text/event-stream`, each step is sent as it happens, and the last event is `reply` or `error`.
        Closing the connection cancels the question. Nothing of it is stored. Fails with `llm-not-set`,
        `llm-not-allowed`, `llm-key-missing` or `ask-busy` before anything is sent. The model's server can cause
        `address-forbidden`, `llm-unreachable`, `llm-key-refused`, `llm-unknown`, `llm-tools-unsupported`,
        `llm-rate-limited`, `llm-context-full`, `llm-timeout` and `llm-failed`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [question]
              additionalProperties: false
              properties:
                question: {type: string, minLength: 1, maxLength: 1000}
                zone: {type: string, default: UTC, description: The time zone of today and of days without a known location.}
                history:
                  type: array
                  maxItems: 10
                  description: The earlier turns of the conversation, oldest first. Old turns are left out if they do not fit.
                  items:
                    type: object
                    required: [question, reply]
                    additionalProperties: false
                    properties:
                      question: {type: string, minLength: 1, maxLength: 1000}
                      reply: {type: string, minLength: 1, maxLength: 8000}
            example: {question: 'Which hotel did I book in Tokyo?', zone: Europe/Berlin}
      responses:
        '200':
          description: The reply, or a stream with one event per `data` field.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AskReply'}
            text/event-stream:
              schema: {$ref: '#/components/schemas/AskEvent'}
        default: {$ref: '#/components/responses/Problem'}
  /api/ask/consent:
    put:
      tags: [search]
      operationId: allowLanguageModel
      x-access: member
      summary: Choose the kinds of data that the language model may read.
      description: The consent applies only to this address and model. Fails with `llm-not-set`, or with `llm-changed` if they are not the lake's.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url, model, kinds]
              additionalProperties: false
              properties:
                url: {type: string, description: From the status.}
                model: {type: string, description: From the status.}
                kinds: {type: array, minItems: 1, items: {$ref: '#/components/schemas/DataKind'}}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AskStatus'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [search]
      operationId: denyLanguageModel
      x-access: member
      summary: Withdraw your consent. A running question sends nothing more.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AskStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/ask/model:
    put:
      tags: [search]
      operationId: setLanguageModel
      x-access: owner
      summary: Name the OpenAI-compatible server and model of this lake.
      description: Administrator only. The server is not contacted. With another address or model, every account must consent again. Fails with `llm-invalid`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LanguageModelSettings'}
            example: {url: 'http://localhost:11434/v1', model: 'qwen3:8b'}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AskStatus'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [search]
      operationId: removeLanguageModel
      x-access: owner
      summary: Forget the model and its key, which ends all consents.
      description: Administrator only.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AskStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/ask/model/test:
    post:
      tags: [search]
      operationId: testLanguageModel
      x-access: owner
      summary: Check that a model can call a tool and read a long result.
      description: Administrator only. It sends no data of the lake and saves nothing. A slow model may take minutes. Fails with `llm-invalid`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LanguageModelSettings'}
            example: {url: 'http://localhost:11434/v1', model: 'qwen3:8b'}
      responses:
        '200':
          description: The outcome, also if the test has failed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LanguageModelTest'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search/model:
    put:
      tags: [search]
      operationId: chooseSearchModel
      x-access: owner
      summary: Switch all processes to an installed model.
      description: Administrator only. The model is tried first; if that fails (`model-unusable`), nothing changes. Otherwise a running download is cancelled.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: {type: string}
            example: {name: bundled}
      responses:
        '200': {$ref: '#/components/responses/SearchModels'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search/models/{name}:
    delete:
      tags: [search]
      operationId: removeSearchModel
      x-access: owner
      summary: Delete the folder of the photo model, or of a model for texts that is not in use.
      description: Administrator only. Its embeddings are kept.
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}, example: multilingual}
      responses:
        '200': {$ref: '#/components/responses/SearchModels'}
        default: {$ref: '#/components/responses/Problem'}
  /api/search/models/{name}/download:
    post:
      tags: [search]
      operationId: downloadSearchModel
      x-access: owner
      summary: Start or resume the download of a model from Hugging Face, and then use it.
      description: Administrator only. The name is `multilingual` or `photos`. Follow it with `GET /api/search/models`. A restart ends it.
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}, example: multilingual}
      responses:
        '202': {$ref: '#/components/responses/SearchModels'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [search]
      operationId: cancelSearchModelDownload
      x-access: owner
      summary: Stop a download, or forget its failure.
      description: Administrator only. What has arrived is kept for the next attempt.
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}, example: multilingual}
      responses:
        '200': {$ref: '#/components/responses/SearchModels'}
        default: {$ref: '#/components/responses/Problem'}
  /mcp:
    post:
      tags: [search]
      operationId: mcp
      x-access: key
      security: [{bearer: []}, {apiKey: []}]
      summary: Send a message to the Model Context Protocol server (stateless Streamable HTTP).
      description: '`tools/list` describes the tools. Other HTTP methods get 405.'
      parameters:
        - {name: MCP-Protocol-Version, in: header, description: The version agreed by `initialize`., schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {oneOf: [{type: object}, {type: array}], description: 'A JSON-RPC 2.0 request or notification, or in version 2025-03-26 a batch of up to 20.'}
            example: {jsonrpc: '2.0', id: 1, method: tools/list}
      responses:
        '200':
          description: The JSON-RPC response, or those of a batch.
          content:
            application/json:
              schema: {oneOf: [{type: object}, {type: array}]}
        '202': {description: The notification was accepted.}
        '400':
          description: A JSON-RPC error for a malformed message or an unsupported protocol version.
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Problem'}
  /api/export:
    get:
      tags: [lake]
      operationId: export
      x-access: member
      summary: Export the whole account, a period or a trip as a ZIP file, or one kind of data.
      description: |
        The response is streamed. If the export fails partway, the connection is reset. An account can run two exports
        at a time, and a process three (`exports-busy`). Unknown parameters are refused. `docs/using/export.md` describes the
        files.
      parameters:
        - {$ref: '#/components/parameters/LakeEndMark'}
        - name: kind
          in: query
          description: |
            `points`, `measurements` or `items`; a timeline list such as `stays`; a group such as `mail`; or a kind
            such as `heart_rate`. Omit it for all kinds. `vcf` needs `contacts`, and `ics` needs `appointments`.
          schema: {type: string}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - name: trip
          in: query
          description: |
            Any day of a trip, in place of `from` and `to` (`trip-unknown`). With `format=gpx`, the default kind is
            `moves`. The ZIP file of a trip or period has no edits, hidden or undated items, or uploads.
          schema: {type: string, format: date}
        - name: selection
          in: query
          description: |
            The ID of a selection, in place of `kind`, `from`, `to` and `trip`. The formats are `zip`, `ndjson`, `csv`,
            `geojson` and `parquet`.
          schema: {type: string, format: uuid}
        - name: format
          in: query
          description: The default is `ndjson` with a kind, and `zip` without. A format that does not fit the kind is refused.
          schema: {type: string, enum: [zip, ndjson, csv, geojson, gpx, kml, parquet, vcf, ics]}
        - name: originals
          in: query
          description: |
            Whether the ZIP file has the imported files, photos, videos, emails and documents. The default is true for the
            whole account, and false for a period, a trip or a selection. If the files of an import are still being located
            after 20 seconds, it fails with `media-pending` (503).
          schema: {type: boolean}
        - {name: link, in: query, description: 'Authorises the request in place of the header; see `/api/export/link`.', schema: {type: string}}
      responses:
        '200':
          description: The file.
          headers:
            Lake-Export: {description: 'The ID in `/api/export/progress`. Timeline lists have none.', schema: {type: string}}
          content:
            '*/*': {}
        default: {$ref: '#/components/responses/Problem'}
  /api/export/link:
    post:
      tags: [lake]
      operationId: exportLink
      x-access: member
      summary: Create a URL that starts one export without a header, for a browser's download.
      description: The URL is valid for one minute, and only while the caller is signed in. Append the parameters of the export.
      responses:
        '200':
          description: The URL, and the ID that the export will have in `/api/export/progress`.
          content:
            application/json:
              schema:
                type: object
                required: [id, url]
                properties:
                  id: {type: string}
                  url: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /api/export/progress:
    get:
      tags: [lake]
      operationId: exportProgress
      x-access: member
      summary: List the account's running and recent exports in this process, the latest first.
      responses:
        '200':
          description: The exports.
          content:
            application/json:
              schema:
                type: object
                required: [exports]
                properties:
                  exports:
                    type: array
                    items:
                      type: object
                      required: [id, status, records, totalRecords, files, totalFiles, omittedFiles, bytes, problem]
                      properties:
                        id: {type: string}
                        status: {type: string, enum: [running, done, cancelled, failed]}
                        records: {type: integer}
                        totalRecords: {type: integer, description: An upper estimate while the export runs.}
                        files: {type: integer, description: 'Originals so far, including omitted ones.'}
                        totalFiles: {type: integer}
                        omittedFiles: {type: integer}
                        bytes: {type: integer}
                        problem: {type: [string, 'null']}
        default: {$ref: '#/components/responses/Problem'}
  /api/stays:
    get:
      tags: [life]
      operationId: stays
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
      summary: Get an overview of your whole history.
      description: The town of each night, homes, trips, countries and years, as shown on the start page of the web interface. Days that the timeline does not cover count if they have other records or a note.
      parameters:
        - {name: zone, in: query, description: Time zone for the dates of photos and emails on days when your own zone is unknown., schema: {type: string, default: UTC}}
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
      x-access: member
      summary: List distances, trips and countries by year. A country counts after 30 minutes there, except for flight transfers, or by a photo on a day without location history.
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
      x-access: member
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
      x-access: member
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
  /api/places/{id}/suggestions:
    get:
      tags: [life]
      operationId: suggestNames
      x-access: member
      summary: Suggest names for a place, from the calendar and the street map.
      description: |
        If no map file covers the place, the tiles around it are requested from the tile server. Save a suggestion
        with a `name-place` correction. Fails with `place-unknown` (404).
      parameters:
        - {name: id, in: path, required: true, description: An ID from `/api/places`., schema: {type: string}}
      responses:
        '200':
          description: The suggestions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NameSuggestions'}
        default: {$ref: '#/components/responses/Problem'}
  /api/street-labels:
    get:
      tags: [life]
      operationId: streetLabels
      x-access: member
      summary: Get the progress of labelling unnamed places by their street.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StreetLabels'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [life]
      operationId: allowStreetLookups
      x-access: member
      summary: Allow or stop looking up your places on the tile server.
      description: |
        The server learns the area of each unnamed place that no map file covers, to about 2 km, or to 200 m near
        the corner of a tile. The consent applies
        only to this host. Labels that were found are kept. Any request also retries failed lookups. Fails with
        `tile-server-wrong`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [tileServer]
              additionalProperties: false
              properties:
                tileServer: {type: string, description: 'The host from the status, or an empty string to stop.'}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StreetLabels'}
        default: {$ref: '#/components/responses/Problem'}
  /api/unnamed:
    get:
      tags: [life]
      operationId: unnamed
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
  /api/moves/similar:
    get:
      tags: [life]
      operationId: similarMoves
      x-access: member
      summary: List the moves that resemble a given one, to correct their modes together.
      description: |
        The given move is the one whose middle lies in the period. Several count as one, and must have the same mode.
        A similar move has the same mode and detail, the same ends in either direction, and a similar length and duration.
        Corrected and added moves are left out. Ask before you correct the given move.
      parameters:
        - {name: from, in: query, required: true, description: The start of the move., schema: {type: string}, example: '2019-10-12T08:30:00Z'}
        - {name: to, in: query, required: true, description: The end of the move., schema: {type: string}, example: '2019-10-12T09:00:00Z'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The similar moves, the nearest in time first. There are none if the period has no move.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SimilarMoves'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/outliers:
    get:
      tags: [life]
      operationId: outliers
      x-access: member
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
      x-access: member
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
      x-access: member
      summary: Add corrections. They apply immediately and survive later imports and undone imports.
      parameters:
        - name: Idempotency-Key
          in: header
          description: A repeated request with the same key and corrections returns the same IDs and adds nothing, unless it is a deletion.
          schema: {type: string}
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
      x-access: member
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
      x-access: member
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
      x-access: member
      summary: Undo a correction.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
        - {name: batch, in: query, description: Also undo the corrections that were saved in the same request., schema: {type: boolean, default: false}}
      responses:
        '204': {description: The correction was undone.}
        default: {$ref: '#/components/responses/Problem'}
  /api/listening:
    get:
      tags: [lake]
      operationId: listening
      x-access: member
      summary: List the most played artists, tracks and shows.
      description: |
        Counts the plays of music, podcasts and audiobooks that start in the period. A play that several sources have
        counts once. Lists are sorted by plays, then by seconds. A `place` without a visit is 404 `place-not-visited`.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {name: place, in: query, description: 'A country, region, town or named place where the user was at the time.', schema: {type: string, maxLength: 200}}
        - {name: limit, in: query, description: Rows in each list., schema: {type: integer, minimum: 1, maximum: 200, default: 10}}
        - {name: zone, in: query, description: Time zone of plays without one., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The totals and the lists.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [plays, seconds, plays_without_length, skipped, total_artists, artists, total_tracks, tracks, total_shows, shows, sources]
                properties:
                  plays: {type: integer, description: Without the skipped ones.}
                  seconds: {type: integer, description: The length of the plays that have one.}
                  plays_without_length: {type: integer, description: 'Those of `plays` whose length is unknown, such as scrobbles.'}
                  skipped: {type: integer, description: Plays that lasted less than 30 seconds.}
                  total_artists: {type: integer}
                  artists: {$ref: '#/components/schemas/MostPlayed'}
                  total_tracks: {type: integer}
                  tracks: {$ref: '#/components/schemas/MostPlayed'}
                  total_shows: {type: integer, description: Podcasts and audiobooks.}
                  shows: {$ref: '#/components/schemas/MostPlayed'}
                  sources: {type: array, items: {type: string}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/viewing-profiles:
    get:
      tags: [lake]
      operationId: viewingProfiles
      x-access: member
      summary: List the Netflix profiles, and which of their plays are entries.
      description: The correction `choose-plays` changes that. `/api/shapes`, search and exports have every play.
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The profiles, the most used first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [chosen, previews, profiles]
                properties:
                  chosen: {type: boolean, description: Whether the user has made a choice.}
                  previews: {type: boolean, description: Whether trailers and previews are shown.}
                  profiles:
                    type: array
                    items:
                      type: object
                      required: [name, plays, shown]
                      properties:
                        name: {type: string}
                        plays: {type: integer, description: Without previews.}
                        shown: {type: boolean}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/entry-days:
    get:
      tags: [lake]
      operationId: entryDays
      x-access: member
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
      x-access: member
      summary: List photos and videos.
      description: |
        Each appears once, however many sidecars, album copies and edited copies it has. The list is updated when an
        import finishes. To page quickly, take the days of a page from `/api/photos/days` and skip only within them.
      parameters:
        - {$ref: '#/components/parameters/PhotoFrom'}
        - {$ref: '#/components/parameters/PhotoTo'}
        - {$ref: '#/components/parameters/PhotoBox'}
        - {$ref: '#/components/parameters/PhotoPlace'}
        - {$ref: '#/components/parameters/PhotoAlbum'}
        - {$ref: '#/components/parameters/PhotoFavourite'}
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
  /api/photos/albums:
    get:
      tags: [lake]
      operationId: photoAlbums
      x-access: member
      summary: List your own albums and those of Google Photos exports.
      parameters:
        - {$ref: '#/components/parameters/PhotoFrom'}
        - {$ref: '#/components/parameters/PhotoTo'}
        - {$ref: '#/components/parameters/PhotoBox'}
        - {$ref: '#/components/parameters/PhotoPlace'}
        - {$ref: '#/components/parameters/PhotoAlbum'}
        - {$ref: '#/components/parameters/PhotoFavourite'}
        - {$ref: '#/components/parameters/PhotoZone'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The albums that have photos that pass the filters, the latest first.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [albums, emptyAlbums]
                properties:
                  emptyAlbums:
                    type: array
                    description: The albums in which no photo passes the filters, if you created them or they have ambiguous names.
                    items:
                      type: object
                      required: [id, title]
                      properties:
                        id: {type: string}
                        title: {type: string}
                        ambiguous: {type: integer, description: As in `albums`.}
                  albums:
                    type: array
                    items:
                      type: object
                      required: [id, title, count, cover]
                      properties:
                        id: {type: string}
                        title: {type: string}
                        ambiguous:
                          type: integer
                          description: How many names in an album of iCloud Photos were left out because several photos have them.
                        count: {type: integer}
                        firstDay: {type: string, format: date}
                        lastDay: {type: string, format: date}
                        cover: {$ref: '#/components/schemas/Photo'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/photos/days:
    get:
      tags: [lake]
      operationId: photoDays
      x-access: member
      summary: Count photos per day.
      parameters:
        - {$ref: '#/components/parameters/PhotoFrom'}
        - {$ref: '#/components/parameters/PhotoTo'}
        - {$ref: '#/components/parameters/PhotoBox'}
        - {$ref: '#/components/parameters/PhotoPlace'}
        - {$ref: '#/components/parameters/PhotoAlbum'}
        - {$ref: '#/components/parameters/PhotoFavourite'}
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
      x-access: member
      summary: Select dated photos at even steps.
      parameters:
        - {$ref: '#/components/parameters/PhotoFrom'}
        - {$ref: '#/components/parameters/PhotoTo'}
        - {$ref: '#/components/parameters/PhotoBox'}
        - {$ref: '#/components/parameters/PhotoPlace'}
        - {$ref: '#/components/parameters/PhotoAlbum'}
        - {$ref: '#/components/parameters/PhotoFavourite'}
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
      x-access: member
      summary: Group photos by position.
      description: |
        Fails with `too-many-clusters` if there are more than 5000.
      parameters:
        - {$ref: '#/components/parameters/PhotoFrom'}
        - {$ref: '#/components/parameters/PhotoTo'}
        - {$ref: '#/components/parameters/PhotoBox'}
        - {$ref: '#/components/parameters/PhotoPlace'}
        - {$ref: '#/components/parameters/PhotoAlbum'}
        - {$ref: '#/components/parameters/PhotoFavourite'}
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
                        bbox: {type: array, items: {type: number}, minItems: 4, maxItems: 4, description: 'West, south, east and north.'}
                        photo: {$ref: '#/components/schemas/Photo'}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/photos/{id}:
    get:
      tags: [lake]
      operationId: photo
      x-access: member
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
  /api/photos/{id}/faces:
    get:
      tags: [lake]
      operationId: photoFaces
      x-access: member
      summary: List the people in a photo, and the rectangles of their faces.
      description: |
        Names come from XMP, Google Photos and Immich; the lake recognises no faces. Immich is asked for its rectangles,
        and they are left out if it does not give them. Fails with `photo-unknown` (404) if there is no such photo.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a photo, entry, search result or file.', schema: {type: string}}
      responses:
        '200':
          description: The names and faces.
          content:
            application/json:
              schema:
                type: object
                required: [people, faces]
                properties:
                  incomplete: {type: boolean, description: 'True if Immich has failed, so that its rectangles are missing. Otherwise absent.'}
                  people: {type: array, items: {type: string}, description: 'All names, including those without a rectangle.'}
                  faces:
                    type: array
                    items:
                      type: object
                      description: A rectangle in fractions of the upright picture.
                      required: [name, left, top, width, height]
                      properties:
                        name: {type: string}
                        left: {type: number}
                        top: {type: number}
                        width: {type: number}
                        height: {type: number}
        default: {$ref: '#/components/responses/Problem'}
  /api/connections:
    get:
      tags: [connections]
      operationId: listConnections
      x-access: member
      summary: List the connections, oldest first, and the presets for new ones.
      responses:
        '200':
          description: The connections, without their secrets.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Connections'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [connections]
      operationId: addConnection
      x-access: member
      summary: Test a connection, store it and start its first sync.
      description: |
        Fails as a test does, or with `connection-exists` (409) or `too-many-connections`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConnectionSettings'}
      responses:
        '201':
          description: The connection.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Connection'}
        default: {$ref: '#/components/responses/Problem'}
  /api/connections/test:
    post:
      tags: [connections]
      operationId: testConnection
      x-access: member
      summary: Sign in to a server and list its folders, without storing anything.
      description: |
        Fails with `connection-invalid`, `sign-in-refused`, `sign-in-expired`, `secret-needed`, `tls-required` or
        `folder-missing` (400), `address-forbidden` (403), or `host-unknown`, `server-unreachable`, `tls-failed` or `server-failed` (502).
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConnectionSettings'}
      responses:
        '200':
          description: The mail folders, calendars or address books.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConnectionFolders'}
        default: {$ref: '#/components/responses/Problem'}
  /api/connections/sign-in:
    post:
      tags: [connections]
      operationId: signInForConnection
      x-access: member
      summary: Start or continue a sign-in with Microsoft, without storing anything.
      description: |
        Send the settings with `oauth`, and show the `address` and `code` to the user. Repeat the request with the
        latest `ticket` after `interval` seconds until it is `done`. Then test, add or change the connection with that
        ticket, which is valid for 30 minutes and only for the same server and registration. Fails as a test does.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConnectionSettings'}
      responses:
        '200':
          description: How far the sign-in is.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConnectionSignIn'}
        default: {$ref: '#/components/responses/Problem'}
  /api/connections/{id}:
    put:
      tags: [connections]
      operationId: changeConnection
      x-access: member
      summary: Test new settings, and replace those of a connection with them.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConnectionSettings'}
      responses:
        '200':
          description: The connection.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Connection'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [connections]
      operationId: removeConnection
      x-access: member
      summary: Remove a connection and delete its secrets.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
        - {name: data, in: query, required: true, description: Whether its imports are kept or undone in the background., schema: {type: string, enum: [keep, remove]}}
      responses:
        '204':
          description: It is removed, but stays in the list as long as the lake has any of its imports.
        default: {$ref: '#/components/responses/Problem'}
  /api/connections/{id}/pause:
    post:
      tags: [connections]
      operationId: pauseConnection
      x-access: member
      summary: Pause the syncs of a connection.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '200':
          description: The connection.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Connection'}
        default: {$ref: '#/components/responses/Problem'}
  /api/connections/{id}/resume:
    post:
      tags: [connections]
      operationId: resumeConnection
      x-access: member
      summary: Resume the syncs of a connection.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '200':
          description: The connection.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Connection'}
        default: {$ref: '#/components/responses/Problem'}
  /api/connections/{id}/sync:
    post:
      tags: [connections]
      operationId: syncConnection
      x-access: member
      summary: Start a sync now, instead of within the hour.
      description: |
        Fails with `connection-paused` (409) while the connection is paused.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                full: {type: boolean, default: false, description: Whether everything is fetched again.}
      responses:
        '200':
          description: The connection.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Connection'}
        default: {$ref: '#/components/responses/Problem'}
  /api/immich:
    get:
      tags: [imports]
      operationId: immichStatus
      x-access: owner
      summary: Get the Immich server and the state of its sync.
      description: Administrator only. The API key is never returned.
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
      x-access: owner
      summary: Connect an Immich server and start a sync.
      description: Administrator only. Fails with `immich-failed` (502) if the server cannot be reached or refuses the key.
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
                seen: {$ref: '#/components/schemas/Seen'}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImmichStatus'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      tags: [imports]
      operationId: configureImmich
      x-access: owner
      summary: Turn the search for photos by what they show on or off.
      description: |
        Administrator only. While it is on, the search page and `/api/search/immich` send queries to the Immich server.
        It is off at first, and after connecting another address. Fails with `immich-disconnected` (404) without a server.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [smartSearch]
              properties:
                smartSearch: {type: boolean}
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
      x-access: owner
      summary: Disconnect the Immich server.
      description: Administrator only.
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
      x-access: owner
      summary: Start a sync with Immich.
      description: Administrator only. It runs in the background.
      parameters:
        - {name: full, in: query, description: 'Compares all assets, not only changed ones.', schema: {type: boolean, default: false}}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImmichStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/items/trash/restore:
    post:
      tags: [lake]
      operationId: restoreTrash
      x-access: member
      summary: Show all items of a kind that their sources have in the trash.
      description: Later imports leave them shown.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [kind]
              properties:
                kind: {type: string, description: A key of `trash` in `/api/items/removed`.}
      responses:
        '200':
          description: The change is committed.
          content:
            application/json:
              schema:
                type: object
                required: [restored]
                properties:
                  restored: {type: integer}
        default: {$ref: '#/components/responses/Problem'}
  /api/selections:
    post:
      tags: [lake]
      operationId: createSelection
      x-access: member
      summary: Select the results of a search, or everything about a person.
      description: |
        It changes nothing, and returns a preview. An action applies to exactly these items, whatever is imported later.
        It waits up to 20 seconds for the search index, and for texts that could change the results.
        A selection has at most 250,000 items (`selection-too-large`). `docs/using/selecting.md` has the rules.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SelectionRequest'}
      responses:
        '201':
          description: The selection.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Selection'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      tags: [lake]
      operationId: listSelections
      x-access: member
      summary: List the selections that have had an action, the latest first.
      responses:
        '200':
          description: The selections.
          content:
            application/json:
              schema:
                type: object
                required: [selections]
                properties:
                  selections: {type: array, items: {$ref: '#/components/schemas/Selection'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/selections/{id}:
    get:
      tags: [lake]
      operationId: readSelection
      x-access: member
      summary: Read a selection, with the progress of its action.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '200':
          description: The selection.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Selection'}
        default: {$ref: '#/components/responses/Problem'}
  /api/selections/{id}/files:
    get:
      tags: [lake]
      operationId: listSelectionFiles
      x-access: member
      summary: List the imported files that contain the selected items.
      description: |
        Each has the action of the default choice. After a deletion, it lists those that were not removed.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '200':
          description: The files. None has the action `remove`.
          content:
            application/json:
              schema:
                type: object
                required: [files]
                properties:
                  files: {type: array, items: {$ref: '#/components/schemas/ItemFile'}}
        default: {$ref: '#/components/responses/Problem'}
  /api/selections/{id}/hide:
    post:
      tags: [lake]
      operationId: hideSelection
      x-access: member
      summary: Hide the selected items.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '202':
          description: The action is committed. It runs in the background, also after a restart.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Selection'}
        default: {$ref: '#/components/responses/Problem'}
  /api/selections/{id}/restore:
    post:
      tags: [lake]
      operationId: restoreSelection
      x-access: member
      summary: Show the items that a selection has hidden.
      description: |
        Items that were hidden before, or were deleted since, stay so.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '202':
          description: The action is committed. It runs in the background, also after a restart.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Selection'}
        default: {$ref: '#/components/responses/Problem'}
  /api/selections/{id}/delete:
    post:
      tags: [lake]
      operationId: deleteSelection
      x-access: member
      summary: Permanently delete the selected items, hidden or not.
      description: |
        Repeat it with `originals: drop` to remove the uploads that were kept.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                originals: {type: string, enum: [auto, keep, drop], default: auto, description: As for `/api/items/delete`.}
                attachments: {type: boolean, default: true, description: Whether the pictures and files of messages and notes go too.}
      responses:
        '202':
          description: The action is committed. It runs in the background, also after a restart.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Selection'}
        default: {$ref: '#/components/responses/Problem'}
  /api/selections/{id}/stop:
    post:
      tags: [lake]
      operationId: stopSelection
      x-access: member
      summary: End the running action of a selection.
      description: |
        What it has done so far stays.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '200':
          description: The selection.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Selection'}
        default: {$ref: '#/components/responses/Problem'}
  /api/items/hide:
    post:
      tags: [lake]
      operationId: hideItems
      x-access: member
      summary: Hide items until they are restored.
      description: |
        An ID stands for its whole entry, or for all cards of a contact.
        If any is unknown, the reply is `item-unknown` (404) and nothing changes.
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
                required: [items, total, trash]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/RemovedItem'}}
                  trash: {type: object, additionalProperties: {type: integer}, description: How many of each kind their sources have in the trash. They are listed last.}
                  total: {type: integer}
        default: {$ref: '#/components/responses/Problem'}
  /api/documents:
    get:
      tags: [documents]
      operationId: documents
      x-access: member
      summary: List documents and attachments, newest first.
      description: Files with the same content appear once.
      parameters:
        - {name: type, in: query, schema: {type: string, enum: [pdf, word, spreadsheet, presentation, text]}}
        - {name: year, in: query, description: Use 0 for documents without a date., schema: {type: integer, minimum: 0, maximum: 9999}}
        - {name: source, in: query, schema: {type: string, enum: [file, email, chat]}}
        - {name: from, in: query, description: The first day of a period. It needs `to`., schema: {type: string, format: date}}
        - {name: to, in: query, description: The day after the period. The counts then cover only its documents., schema: {type: string, format: date}}
        - {name: zone, in: query, description: The time zone of the years and days of messages., schema: {type: string, default: UTC}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 60}}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: A page of documents.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DocumentList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/documents/status:
    get:
      tags: [documents]
      operationId: documentStatus
      x-access: member
      summary: Get the progress of text extraction and text recognition.
      description: This work runs in the background after each import.
      parameters:
        - {name: pages, in: query, schema: {type: boolean, default: true}, description: 'With `false`, the pages are not counted, which is faster. `pagesDone` and `pagesLeft` are then 0, and `secondsLeft` is null.'}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DocumentStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/documents/ocr:
    put:
      tags: [documents]
      operationId: setOcr
      x-access: member
      summary: Turn text recognition (OCR) on or off.
      description: Recognised text is kept when it is turned off. Fails with `media-tool-missing` or `language-unknown`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [enabled]
              additionalProperties: false
              properties:
                enabled: {type: boolean}
                languages: {type: array, minItems: 1, maxItems: 4, items: {type: string}, description: Codes from `installedLanguages`. Omit it to keep the current ones.}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DocumentStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/documents/{id}:
    get:
      tags: [documents]
      operationId: document
      x-access: member
      summary: Get a document with its text.
      description: Secrets in the text are masked. Fails with `document-unknown` (404) if it is hidden or does not exist.
      parameters:
        - {$ref: '#/components/parameters/DocumentId'}
      responses:
        '200':
          description: The document.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DocumentDetails'}
        default: {$ref: '#/components/responses/Problem'}
  /api/documents/{id}/ocr:
    post:
      tags: [documents]
      operationId: recogniseDocument
      x-access: member
      summary: Recognise all pages of a PDF, or a screenshot.
      description: >-
        This also works while text recognition is off. It runs in the background until `recognition` is `done`. Fails
        with `ocr-unsupported` for other documents, and with `media-tool-missing` without Tesseract.
      parameters:
        - {$ref: '#/components/parameters/DocumentId'}
      responses:
        '200':
          description: The request is stored.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DocumentDetails'}
        default: {$ref: '#/components/responses/Problem'}
  /api/documents/{id}/original:
    get:
      tags: [documents]
      operationId: documentOriginal
      x-access: member
      summary: Download the file of a document, or a range of it.
      description: The file is not masked. If it is unavailable, the `code` of the problem starts with `media-`.
      parameters:
        - {$ref: '#/components/parameters/DocumentId'}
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
  /api/documents/{id}/pages/{page}:
    get:
      tags: [documents]
      operationId: documentPage
      x-access: member
      summary: Get a page of a PDF as a JPEG.
      description: The image is not masked. Fails with `page-unknown` if there is no such page.
      parameters:
        - {$ref: '#/components/parameters/DocumentId'}
        - {name: page, in: path, required: true, schema: {type: integer, minimum: 1, maximum: 1000000}}
        - {name: size, in: query, description: The longest side. 256 is for grids., schema: {type: integer, enum: [256, 1024, 2048], default: 256}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The page.
          content:
            image/jpeg: {}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/media/status:
    get:
      tags: [lake]
      operationId: mediaStatus
      x-access: member
      summary: Get the progress of locating, copying and thumbnails.
      description: This work runs in the background after each import.
      parameters:
        - {name: import, in: query, description: 'Limits `locating`, `uncopiedFiles` and `problem` to this import.', schema: {type: string, format: uuid}}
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
      x-access: member
      summary: Retry the copies that had no room.
      description: The lake also retries them by itself.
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
      x-access: member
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
      x-access: member
      summary: Describe the file of a photo, video, sound, email or document, and get links to it.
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
      x-access: member
      summary: Get an upright JPEG of a photo or video, without metadata.
      description: The `code` of a problem says why there is none; see docs/using/photos.md.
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
      x-access: member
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
  /api/media/{id}/playback:
    get:
      tags: [lake]
      operationId: mediaPlayback
      x-access: member
      summary: Get a video for playing, or a range of it.
      description: A video from Immich is streamed as Immich has converted it, unless it is from a deleted period. Any other file is the original.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a photo, entry or search result.', schema: {type: string}}
        - {name: link, in: query, description: 'Authorises the request in place of the header.', schema: {type: string}}
        - {name: Range, in: header, schema: {type: string}}
      responses:
        '200':
          description: The video.
          content:
            '*/*': {}
        '206':
          description: The range.
          content:
            '*/*': {}
        default: {$ref: '#/components/responses/Problem'}
  /api/media/{id}/details:
    get:
      tags: [lake]
      operationId: mediaDetails
      x-access: member
      summary: Read the camera details of a photo or video from its file.
      description: What the file does not record is omitted. Files of Immich and of deleted periods have none.
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a photo, entry or search result.', schema: {type: string}}
      responses:
        '200':
          description: The details.
          content:
            application/json:
              schema:
                type: object
                required: [motion]
                properties:
                  camera: {type: string}
                  lens: {type: string}
                  exposureSeconds: {type: number}
                  fNumber: {type: number}
                  iso: {type: number}
                  focalLength: {type: number, description: Millimetres.}
                  motion: {type: boolean, description: Whether it is a live or motion photo.}
        default: {$ref: '#/components/responses/Problem'}
  /api/media/{id}/motion:
    get:
      tags: [lake]
      operationId: mediaMotion
      x-access: member
      summary: Get the video of a live or motion photo, or a range of it.
      description: A video is returned itself. Anything else fails with `media-no-video` (404).
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a photo, entry or search result.', schema: {type: string}}
        - {name: link, in: query, description: 'Authorises the request in place of the header.', schema: {type: string}}
        - {name: Range, in: header, schema: {type: string}}
      responses:
        '200':
          description: The video.
          content:
            '*/*': {}
        '206':
          description: The range.
          content:
            '*/*': {}
        default: {$ref: '#/components/responses/Problem'}
  /api/media/{id}/converted:
    get:
      tags: [lake]
      operationId: mediaConverted
      x-access: member
      summary: Get a video, or that of a live or motion photo, in a format that browsers play.
      description: The first request starts the conversion, which ends if no request follows within ten seconds. Fails with `media-too-long` (422) or `media-busy` (429).
      parameters:
        - {name: id, in: path, required: true, description: 'The ID of a photo, entry or search result.', schema: {type: string}}
        - {name: link, in: query, description: 'Authorises the request in place of the header.', schema: {type: string}}
        - {name: Range, in: header, schema: {type: string}}
        - {name: to, in: query, description: 'H.264 in MP4, or VP8 in WebM.', schema: {type: string, enum: [mp4, webm], default: mp4}}
      responses:
        '200':
          description: The video.
          content:
            '*/*': {}
        '202':
          description: It is being converted. Ask again.
          content:
            application/json:
              schema:
                type: object
                required: [queued, seconds]
                properties:
                  queued: {type: boolean, description: Whether another video comes first.}
                  seconds: {type: number, description: How much of the video is done.}
        '206':
          description: The range.
          content:
            '*/*': {}
        default: {$ref: '#/components/responses/Problem'}
  /api/histogram:
    get:
      tags: [lake]
      operationId: histogram
      x-access: member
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
      x-access: member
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
      x-access: member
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
  /api/sources/coverage:
    get:
      tags: [lake]
      operationId: sourceCoverage
      x-access: member
      summary: List all sources with the days that they cover, their gaps, and whether they have stopped.
      description: Days are UTC days, and those after today do not count. Change a source with the correction `set-source`.
      responses:
        '200':
          description: The sources by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SourceCoverage'}
        default: {$ref: '#/components/responses/Problem'}
  /api/vitals:
    get:
      tags: [lake]
      operationId: vitalKinds
      x-access: member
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
      x-access: member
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
      x-access: member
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
                              phases:
                                type: object
                                description: The seconds of each sleep phase, averaged like `value`. Only if phases were recorded.
                                required: [light, deep, rem, awake]
                                properties: {light: {type: number}, deep: {type: number}, rem: {type: number}, awake: {type: number}}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/vitals/workouts:
    get:
      tags: [lake]
      operationId: workouts
      x-access: member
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
                  workouts: {type: array, items: {allOf: [{$ref: '#/components/schemas/Entry'}], required: [sport]}}
                  next: {type: string}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/vitals/workouts/{id}:
    get:
      tags: [lake]
      operationId: workout
      x-access: member
      summary: Get a workout with its route, speed, heart rate and splits.
      parameters:
        - {name: id, in: path, required: true, description: An ID from `/api/vitals/workouts`., schema: {type: string}}
        - {name: unit, in: query, description: The length of a split., schema: {type: string, enum: [km, mi], default: km}}
        - {name: zone, in: query, description: Time zone of days on which the user's own is unknown., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The fields of its `Entry`, and what was recorded during it. Times are Unix milliseconds.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [id, kind, start, sources, sport, route, speed, heartRate, altitude, splits]
                properties:
                  id: {type: string}
                  kind: {$ref: '#/components/schemas/Kind'}
                  start: {type: integer, format: int64}
                  end: {type: integer, format: int64}
                  zone: {type: string}
                  title: {type: string}
                  text: {type: string}
                  person: {type: string}
                  at: {type: array, items: {type: number}, minItems: 2, maxItems: 2}
                  distanceMeters: {type: number}
                  movingSeconds: {type: number}
                  energyKcal: {type: number}
                  averageHeartRate: {type: number}
                  maxHeartRate: {type: number}
                  ascentMeters: {type: number}
                  sport: {type: string, enum: [run, ride, walk, swim, ski, row, other]}
                  sources: {type: array, items: {type: string}}
                  route: {type: array, description: 'Up to about 2,000 rows of time, longitude and latitude.', items: {type: array, items: {type: number}, minItems: 3, maxItems: 3}}
                  speed: {type: array, description: Up to about 300 rows of time and metres per second., items: {type: array, items: {type: number}, minItems: 2, maxItems: 2}}
                  heartRate: {type: array, description: Rows of time and beats per minute., items: {type: array, items: {type: number}, minItems: 2, maxItems: 2}}
                  altitude: {type: array, description: Rows of time and metres., items: {type: array, items: {type: number}, minItems: 2, maxItems: 2}}
                  splits:
                    type: array
                    description: Each kilometre or mile, and the rest. Empty if the distance was not recorded over time.
                    items:
                      type: object
                      required: [start, end, meters, seconds]
                      properties:
                        start: {type: integer, format: int64}
                        end: {type: integer, format: int64}
                        meters: {type: number}
                        seconds: {type: number, description: Without pauses.}
                        averageHeartRate: {type: number}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/vitals/sleep:
    get:
      tags: [lake]
      operationId: nightsOfSleep
      x-access: member
      summary: List the nights and naps that end on some local days, with their phases.
      parameters:
        - {name: from, in: query, required: true, description: The first local day., schema: {type: string, format: date}}
        - {name: to, in: query, required: true, description: 'The day after the last one, at most 366 days later.', schema: {type: string, format: date}}
        - {name: zone, in: query, description: Time zone of days on which the user's own is unknown., schema: {type: string, default: UTC}}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/LakeGeneration'}
      responses:
        '200':
          description: The nights, oldest first. Times are Unix milliseconds, and durations are seconds.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Lake-Generation: {$ref: '#/components/headers/LakeGeneration'}
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema:
                type: object
                required: [nights]
                properties:
                  nights:
                    type: array
                    items:
                      type: object
                      required: [date, start, end, counted, asleep, light, deep, rem, awake, zone, phases]
                      properties:
                        date: {type: string, format: date}
                        start: {type: integer, format: int64}
                        end: {type: integer, format: int64}
                        counted: {type: number, description: 'Time asleep, or time in bed if no sleep was recorded.'}
                        asleep: {type: number}
                        light: {type: number}
                        deep: {type: number}
                        rem: {type: number}
                        awake: {type: number}
                        zone: {type: string}
                        phases:
                          type: array
                          description: In order, without overlaps.
                          items:
                            type: object
                            required: [phase, start, end]
                            properties:
                              phase: {type: string, enum: [deep, rem, light, awake, asleep, in_bed]}
                              start: {type: integer, format: int64}
                              end: {type: integer, format: int64}
        '304': {$ref: '#/components/responses/NotModified'}
        default: {$ref: '#/components/responses/Problem'}
  /api/series:
    get:
      tags: [lake]
      operationId: series
      x-access: member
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
      x-access: member
      summary: List imports, newest first.
      description: Imports that no connection fetched are listed completely. Those of each connection are listed in pages.
      parameters:
        - {name: connection, in: query, description: Only the imports of this connection., schema: {type: string, format: uuid}}
        - {name: prefix, in: query, description: Only the imports whose ID starts with this., schema: {type: string}}
        - {name: offset, in: query, description: How many imports of each connection are skipped., schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, description: How many imports of each connection are listed., schema: {type: integer, minimum: 0, maximum: 1000, default: 100}}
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
      x-access: member
      summary: Import uploaded files, or files on the server.
      description: |
        Uploaded files are verified first: `upload-damaged` (422) if the SHA-256 differs, `upload-incomplete` (409) if
        `bytes` is set and fewer were received. `paths` requires the server's local key (`local-key-needed`, 403).
        A path can also be the `s3://` or `gs://` URL of an object or a prefix, which the server reads with its own
        credentials. With 202, uploaded files are durable in the store of originals. `storage-away` (503) means that
        the store or bucket cannot be used; the uploads are kept, so repeat the request later. A member with 500
        unfinished imports gets `too-many-imports` (429).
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
    get:
      tags: [imports]
      operationId: countKindOfImport
      x-access: member
      summary: Preview the removal of one kind of data from an import.
      responses:
        '200':
          description: What would be removed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KindsCounted'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [imports]
      operationId: removeKindOfImport
      x-access: member
      parameters:
        - {name: attachments, in: query, description: Whether the pictures and files of `chats` go too., schema: {type: boolean, default: true}}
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
      x-access: device
      summary: Receive a message in any supported protocol, detected by content.
      security: [{deviceKey: []}]
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [receivers]
      operationId: postMessage
      x-access: device
      summary: Receive a message in any supported protocol, detected by content.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [receivers]
      operationId: putMessage
      x-access: device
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
      x-access: device
      summary: Receive a message, as `/in` does. Any path can follow the key.
      security: []
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [receivers]
      operationId: postMessageWithKey
      x-access: device
      summary: Receive a message, as `/in` does. Any path can follow the key.
      security: []
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [receivers]
      operationId: putMessageWithKey
      x-access: device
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
      x-access: device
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
      x-access: device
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
      x-access: device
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
      x-access: device
      summary: Dawarich-compatible endpoint for the Dawarich apps.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/ingest/owntracks:
    post:
      tags: [receivers]
      operationId: postReittiOwnTracks
      x-access: device
      summary: Reitti-compatible endpoint for OwnTracks.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/ingest/overland:
    post:
      tags: [receivers]
      operationId: postReittiOverland
      x-access: device
      summary: Reitti-compatible endpoint for Overland.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/ingest/gpslogger:
    post:
      tags: [receivers]
      operationId: postReittiGpsLogger
      x-access: device
      summary: Reitti-compatible endpoint for Colota and GPSLogger.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v2/gpslogger/file:
    post:
      tags: [receivers]
      operationId: postReittiFile
      x-access: device
      summary: Reitti-compatible endpoint for the GPX files of GPSLogger.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /1/validate-token:
    get:
      tags: [receivers]
      operationId: validateListenBrainzToken
      x-access: public
      summary: ListenBrainz-compatible check of a device key.
      security: []
      responses:
        '200':
          description: The field `valid` shows whether the request had a valid key. The user name is a constant.
        default: {$ref: '#/components/responses/Problem'}
  /1/user/{name}/listens:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
    get:
      tags: [receivers]
      operationId: listListenBrainzListens
      x-access: device
      summary: ListenBrainz-compatible list that multi-scrobbler reads before it sends a play.
      security: [{deviceKey: []}]
      responses:
        '200':
          description: An empty list for every name and period, because a device key has no read access.
        default: {$ref: '#/components/responses/Problem'}
  /1/submit-listens:
    post:
      tags: [receivers]
      operationId: postListens
      x-access: device
      summary: ListenBrainz-compatible endpoint for scrobblers.
      security: [{deviceKey: []}]
      requestBody: {content: {'*/*': {}}}
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
  /pub:
    post:
      tags: [receivers]
      operationId: postRecorder
      x-access: device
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
      x-access: device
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
      x-access: device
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
      x-access: device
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
      x-access: device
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
      x-access: device
      summary: PhoneTrack-compatible endpoints for other apps.
      security: []
      responses:
        '200': {$ref: '#/components/responses/Kept'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [receivers]
      operationId: postPhoneTrackApp
      x-access: device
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
      x-access: public
      summary: Health check that the Dawarich apps call before sending.
      security: []
      responses:
        '200':
          description: The `X-Dawarich-Response` header shows whether the request had a valid key.
        default: {$ref: '#/components/responses/Problem'}
    head:
      tags: [receivers]
      operationId: dawarichVersion
      x-access: public
      summary: Version check of the Dawarich community app.
      security: []
      responses:
        '200':
          description: The `X-Dawarich-Version` header names the version that the lake is compatible with.
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/users/me:
    get:
      tags: [receivers]
      operationId: dawarichUser
      x-access: device
      summary: Key check with which the Dawarich community app signs in.
      security: [{deviceKey: []}]
      responses:
        '200':
          description: The same placeholder user for every key, because a device key has no read access.
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/stats:
    get:
      tags: [receivers]
      operationId: dawarichStats
      x-access: device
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
      x-access: device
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
      x-access: member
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
                required: [fields, mapping, records, rejects]
                properties:
                  fields: {type: array, items: {type: object, required: [pointer, value], properties: {pointer: {type: string}, value: {type: string}}}}
                  mapping: {type: object, additionalProperties: {type: string}}
                  records: {type: array, items: {allOf: [{$ref: '#/components/schemas/PushedRecord'}], required: [kind]}}
                  rejects:
                    type: array
                    items: {type: object, required: [index, reason, field], properties: {index: {type: integer}, reason: {type: string}, field: {type: string}}}
        default: {$ref: '#/components/responses/Problem'}
  /api/live/devices:
    get:
      tags: [devices]
      operationId: liveDevices
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: member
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
      x-access: public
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
      x-access: member
      summary: List watched folders, whose new files are imported automatically.
      responses:
        '200': {$ref: '#/components/responses/Folders'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [imports]
      operationId: watchFolder
      x-access: local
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
      x-access: member
      summary: Stop watching a folder. Imported data is kept.
      parameters:
        - {name: path, in: query, required: true, description: 'The folder''s path, as listed.', schema: {type: string}}
      responses:
        '200': {$ref: '#/components/responses/Folders'}
        default: {$ref: '#/components/responses/Problem'}
  /api/geofences:
    get:
      tags: [geofences]
      operationId: listGeofences
      x-access: member
      summary: List geofences by name, with the devices inside.
      parameters:
        - {name: format, in: query, schema: {type: string, enum: [json, geojson], default: json}}
      responses:
        '200':
          description: The geofences. In GeoJSON, a circle is a point with the property `radius`.
          headers:
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Geofences'}
            application/geo+json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [geofences]
      operationId: addGeofence
      x-access: member
      summary: Create a geofence from coordinates, a place or GeoJSON.
      description: |
        The body can also be a GeoJSON geometry, Feature or FeatureCollection of up to 8 MB. A collection is added whole
        or not at all. Features use the properties `name`, `radius` and `geofence` (the ID); a top-level `name` and
        `radius` apply where these are missing. Errors: `geofence-invalid` (400) with the cause, `too-many-geofences`
        (400), `place-unknown` (404) and `geofence-exists` (409) if the name or ID is taken.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GeofenceInput'}
      responses:
        '201':
          description: The geofence, or a list for a FeatureCollection.
          content:
            application/json:
              schema: {oneOf: [{$ref: '#/components/schemas/Geofence'}, {$ref: '#/components/schemas/Geofences'}]}
        default: {$ref: '#/components/responses/Problem'}
  /api/geofences/{id}:
    get:
      tags: [geofences]
      operationId: getGeofence
      x-access: member
      summary: Get a geofence.
      parameters:
        - $ref: '#/components/parameters/GeofenceId'
      responses:
        '200':
          description: The geofence.
          headers:
            Lake-Stale-Since: {$ref: '#/components/headers/LakeStaleSince'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Geofence'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      tags: [geofences]
      operationId: changeGeofence
      x-access: member
      summary: Rename, move or reshape a geofence. This emits no events.
      parameters:
        - $ref: '#/components/parameters/GeofenceId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GeofenceInput'}
      responses:
        '200':
          description: The changed geofence.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Geofence'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [geofences]
      operationId: removeGeofence
      x-access: member
      summary: Delete a geofence.
      parameters:
        - $ref: '#/components/parameters/GeofenceId'
      responses:
        '200':
          description: The deleted geofence. Post it again to undo the deletion.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Geofence'}
        default: {$ref: '#/components/responses/Problem'}
  /api/geofences/{id}/visits:
    get:
      tags: [geofences]
      operationId: listGeofenceVisits
      x-access: member
      summary: List the visits to a geofence in the whole timeline, with the time inside.
      parameters:
        - $ref: '#/components/parameters/GeofenceId'
        - $ref: '#/components/parameters/From'
        - $ref: '#/components/parameters/To'
        - {name: zone, in: query, description: The time zone of the months., schema: {type: string, default: UTC}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: offset, in: query, schema: {type: integer, minimum: 0, default: 0}}
      responses:
        '200':
          description: The totals of the period, and one page of its visits. Visits are cut off at the ends of the period.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GeofenceVisits'}
        default: {$ref: '#/components/responses/Problem'}
  /api/privacy-zones:
    get:
      tags: [sharing]
      operationId: listPrivacyZones
      x-access: member
      summary: List the privacy zones, homes first.
      responses:
        '200':
          description: The zones.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PrivacyZones'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [sharing]
      operationId: createPrivacyZone
      x-access: member
      summary: Add a privacy zone. It needs `name`, `lon` and `lat`, and applies to existing links.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PrivacyZoneFields'}
      responses:
        '201':
          description: The zone.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PrivacyZone'}
        default: {$ref: '#/components/responses/Problem'}
  /api/privacy-zones/{id}:
    patch:
      tags: [sharing]
      operationId: updatePrivacyZone
      x-access: member
      summary: Change a privacy zone. The zone of a home cannot be moved.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PrivacyZoneFields'}
      responses:
        '200':
          description: The zone.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PrivacyZone'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [sharing]
      operationId: deletePrivacyZone
      x-access: member
      summary: Delete a privacy zone. Existing links then show what it hid.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204':
          description: The zone is deleted.
        default: {$ref: '#/components/responses/Problem'}
  /api/shares:
    get:
      tags: [sharing]
      operationId: listShares
      x-access: member
      summary: List the share links, newest first.
      responses:
        '200':
          description: The links, without their tokens.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Shares'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [sharing]
      operationId: createShare
      x-access: member
      summary: Create a link to some days, to an album or to the live position.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ShareRequest'}
      responses:
        '201':
          description: The link. Only this response contains `url`, `token`, `reach` and `qr`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NewShare'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shares/preview:
    post:
      tags: [sharing]
      operationId: previewNewShare
      x-access: member
      summary: Get what a link would show, without creating it.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ShareRequest'}
      responses:
        '200':
          description: The view, with `withheld`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SharePreview'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shares/{id}:
    delete:
      tags: [sharing]
      operationId: revokeShare
      x-access: member
      summary: Revoke a link.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204':
          description: The link is revoked.
        default: {$ref: '#/components/responses/Problem'}
  /api/shares/{id}/preview:
    get:
      tags: [sharing]
      operationId: previewShare
      x-access: member
      summary: Get what a link shows. This does not count as a use.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '200':
          description: The view, with `withheld`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SharePreview'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shared:
    get:
      tags: [sharing]
      operationId: readShared
      x-access: visitor
      summary: Get what a link shows. The bearer token is the part of its URL after the `#`.
      parameters:
        - {$ref: '#/components/parameters/ShareGrant'}
      responses:
        '200':
          description: The view. An unknown or revoked link gets 404, and an expired one 410.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SharedView'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shared/status:
    get:
      tags: [sharing]
      operationId: checkShared
      x-access: visitor
      summary: Check that a link still works, without reading what it shows.
      parameters:
        - {$ref: '#/components/parameters/ShareGrant'}
      responses:
        '204': {description: 'It works. An unknown or revoked link gets 404, and an expired one 410.'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shared/unlock:
    post:
      tags: [sharing]
      operationId: unlockShared
      x-access: visitor
      summary: Exchange the password of a link for a grant.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SharePassword'}
      responses:
        '200':
          description: The grant, which is valid as long as the link.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShareGrant'}
        default: {$ref: '#/components/responses/Problem'}
  /api/shared/photos/{id}:
    get:
      tags: [sharing]
      operationId: readSharedPhoto
      x-access: visitor
      summary: Get a resized copy of a shared photo, without metadata.
      parameters:
        - {$ref: '#/components/parameters/ShareGrant'}
        - {name: id, in: path, required: true, schema: {type: string}}
        - {name: size, in: query, schema: {type: integer, enum: [256, 1024, 2048], default: 256}}
      responses:
        '200':
          description: A JPEG, or a WebP for a photo in Immich.
          content:
            image/*: {}
        default: {$ref: '#/components/responses/Problem'}
  /api/shared/map:
    get:
      tags: [sharing]
      operationId: sharedMap
      x-access: visitor
      summary: Describe the street map of a share link.
      description: |
        Only street maps that intersect the link's bounds are used. Their names and areas, and the tile server's
        address, are never shown.
      parameters:
        - {$ref: '#/components/parameters/ShareGrant'}
      responses:
        '200':
          description: The street map. With the kind `none`, the other fields are absent.
          content:
            application/json:
              schema:
                type: object
                required: [kind]
                additionalProperties: false
                properties:
                  kind: {type: string, enum: [none, vector, raster]}
                  max_zoom: {type: integer, description: The greatest zoom with tiles.}
                  attribution: {type: string, description: Plain text that must be shown with the map.}
        default: {$ref: '#/components/responses/Problem'}
  /api/shared/map/{z}/{x}/{y}:
    get:
      tags: [sharing]
      operationId: sharedMapTile
      x-access: visitor
      summary: Get a street map tile of a share link.
      description: |
        Tiles come from the installed street maps or the tile server, from zoom 8 on. Only tiles within 2 tiles of the
        link's bounds are served (4 for raster tiles). Fails with `tile-server-failed` if the tile server does.
      parameters:
        - {$ref: '#/components/parameters/ShareGrant'}
        - {name: z, in: path, required: true, description: Zoom level., schema: {type: integer, minimum: 0, maximum: 24}}
        - {name: x, in: path, required: true, description: 'Column, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
        - {name: y, in: path, required: true, description: 'Row from the north, 0 to 2^z - 1.', schema: {type: integer, minimum: 0}}
      responses:
        '200':
          description: The tile.
          content:
            application/vnd.mapbox-vector-tile:
              schema: {type: string, contentEncoding: binary}
            image/*:
              schema: {type: string, contentEncoding: binary}
        '204':
          description: There is no such tile, or it is too far from the link's bounds.
        default: {$ref: '#/components/responses/Problem'}
  /api/family:
    get:
      tags: [geofences]
      operationId: getFamily
      x-access: member
      summary: Get the current positions of the accounts that share theirs.
      responses:
        '200':
          description: The family map. It has no members unless the caller shares too.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Family'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [geofences]
      operationId: setFamilySharing
      x-access: member
      summary: Start or stop sharing your current position with the other accounts of this lake.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [sharing]
              additionalProperties: false
              properties:
                sharing: {type: boolean}
                device: {type: [string, 'null'], description: 'One of your own live devices. Default: the one with the newest point.'}
      responses:
        '200':
          description: The family map.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Family'}
        default: {$ref: '#/components/responses/Problem'}
  /api/events:
    get:
      tags: [events]
      operationId: subscribe
      x-access: member
      summary: Stream points, geofence crossings, finished imports and changed days, as Server-Sent Events or over a WebSocket.
      description: |
        The first message is `hello`, and a `heartbeat` follows every 15 seconds. Every message has an ID from which the
        stream can be resumed. `gap` means that the requested ID is not in the event log. `device` and `bbox` filter
        `position`, `enter` and `leave` events only, and `geofence` the last two.
      parameters:
        - name: type
          in: query
          description: 'Comma-separated event types: `position`, `enter`, `leave`, `import`, `days`. Default: all; `enter` and `leave` if `geofence` is set; otherwise `position` if `device` or `bbox` is set.'
          schema: {type: string}
        - {name: device, in: query, description: Comma-separated IDs of live devices., schema: {type: string}}
        - {name: geofence, in: query, description: Comma-separated IDs of geofences., schema: {type: string}}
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
      x-access: member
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
      x-access: member
      summary: Create a webhook. Events are signed as Standard Webhooks and delivered in order, at least once.
      description: The filters are the same as for `/api/events`. Only the administrator can use a private address (`address-forbidden`, 403).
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
                type: {type: array, items: {type: string, enum: [position, import, days, enter, leave]}}
                geofence: {type: array, items: {type: string}}
                device: {type: array, items: {type: string}}
                bbox: {type: array, items: {type: number}, description: 'West, south, east, north.'}
      responses:
        '201':
          description: The webhook with its secret. The secret is only returned here.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NewWebhook'}
        default: {$ref: '#/components/responses/Problem'}
  /api/webhooks/{id}:
    delete:
      tags: [events]
      operationId: removeWebhook
      x-access: member
      summary: Delete a webhook.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
      responses:
        '204':
          description: The webhook was removed.
        default: {$ref: '#/components/responses/Problem'}
  /api/webhooks/{id}/test:
    post:
      tags: [events]
      operationId: testWebhook
      x-access: member
      summary: Send a signed test event. If it succeeds, pending events are delivered immediately.
      parameters:
        - {name: id, in: path, required: true, description: 'The folder''s path, as listed.', schema: {type: string, format: uuid}}
      responses:
        '200':
          description: The webhook, with the result in `last`.
          content:
            application/json:
              schema: {allOf: [{$ref: '#/components/schemas/Webhook'}], required: [last]}
        default: {$ref: '#/components/responses/Problem'}
  /api/kinds:
    get:
      tags: [imports]
      operationId: listKinds
      x-access: member
      summary: List the kinds of data that an import can skip, and what each includes.
      description: Albums have the kind `memory`, but belong to `photos`.
      parameters:
        - {name: stored, in: query, description: Add the `counts` of the account., schema: {type: boolean, default: false}}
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
                      required: [name, observations, nouns]
                      properties:
                        name: {$ref: '#/components/schemas/DataKind'}
                        observations: {type: array, items: {type: string}, description: The record kinds that it includes.}
                        nouns: {type: array, items: {$ref: '#/components/schemas/Noun'}}
                  counts: {$ref: '#/components/schemas/Counts', description: 'Those of the summary, with the files and device states that belong to `places` counted apart.'}
        default: {$ref: '#/components/responses/Problem'}
  /api/kinds/{kind}:
    parameters:
      - {$ref: '#/components/parameters/Kind'}
    get:
      tags: [imports]
      operationId: countKind
      x-access: member
      summary: Preview the removal of one kind of data from all imports.
      responses:
        '200':
          description: What would be removed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KindsCounted'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [imports]
      operationId: removeKind
      x-access: member
      parameters:
        - {name: attachments, in: query, description: Whether the pictures and files of `chats` go too., schema: {type: boolean, default: true}}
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
      x-access: member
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
        - {name: columns, in: query, schema: {$ref: '#/components/schemas/ReadColumns'}}
        - {name: currency, in: query, schema: {$ref: '#/components/schemas/ReadCurrency'}}
        - {name: account, in: query, schema: {$ref: '#/components/schemas/ReadAccount'}}
        - {name: decimalMark, in: query, schema: {$ref: '#/components/schemas/ReadDecimalMark'}}
        - name: path
          in: query
          description: Applies the read options only to the file with this path in the import report.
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
  /api/imports/{id}/statement:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    get:
      tags: [imports]
      operationId: previewStatement
      x-access: member
      summary: Preview a table of an import as a bank statement.
      description: |
        Reads the original file with these read options, and stores nothing. Without `columns`, the lake proposes them.
        To confirm, re-read the import with the same options. Fails with `originals-missing` (409) if the file is gone.
      parameters:
        - {name: path, in: query, required: true, description: The path of the table in the import report., schema: {type: string}}
        - {name: zone, in: query, schema: {$ref: '#/components/schemas/ReadZone'}}
        - {name: dateOrder, in: query, schema: {$ref: '#/components/schemas/ReadDateOrder'}}
        - {name: encoding, in: query, schema: {$ref: '#/components/schemas/ReadEncoding'}}
        - {name: columns, in: query, schema: {$ref: '#/components/schemas/ReadColumns'}}
        - {name: currency, in: query, schema: {$ref: '#/components/schemas/ReadCurrency'}}
        - {name: account, in: query, schema: {$ref: '#/components/schemas/ReadAccount'}}
        - {name: decimalMark, in: query, schema: {$ref: '#/components/schemas/ReadDecimalMark'}}
      responses:
        '200':
          description: The columns and the first five payments.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StatementPreview'}
        default: {$ref: '#/components/responses/Problem'}
  /api/imports/{id}/rejects:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    get:
      tags: [imports]
      operationId: rejects
      x-access: member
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
      x-access: owner
      summary: Get the roles, quorum, lag, slots and archive of the cluster. Administrator only.
      responses:
        '200':
          description: The cluster as this host sees it. A lake on a single machine has only the field clustered.
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/Cluster'}
                  - {type: object, required: [clustered], properties: {clustered: {type: boolean, const: false}}}
              example: {"clustered": false}
        default: {$ref: '#/components/responses/Problem'}
  /api/pipeline:
    get:
      tags: [operation]
      operationId: showPipeline
      x-access: owner
      summary: Get the rate, queue, latency and rejects of every ingestion stage, with their history.
      description: |
        For the administrator only. `recent` covers this process; `history` and `total` cover all processes that use its data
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
      x-access: owner
      summary: List all indexes with their purpose, size, use, bloat, status and backlog. Administrator only.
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
      x-access: owner
      summary: Start a check, advice, or a rebuild, addition or removal of indexes. Administrator only.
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
      x-access: owner
      summary: Get one of this process's last 20 index jobs. Administrator only.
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
      x-access: owner
      summary: Ask an index job to stop. Administrator only.
      responses:
        '200':
          description: The job, which may still be running.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IndexJob'}
        default: {$ref: '#/components/responses/Problem'}
  /api/backups:
    get:
      tags: [backups]
      operationId: readBackups
      x-access: owner
      summary: Show the second place, the last backup, its verification and a running job.
      responses:
        '200':
          description: The state of backups.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/backups/disks:
    get:
      tags: [backups]
      operationId: listBackupDisks
      x-access: owner
      summary: List the mounted disks, except the one with the data folder.
      responses:
        '200':
          description: The disks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupDisks'}
        default: {$ref: '#/components/responses/Problem'}
  /api/backups/disk:
    put:
      tags: [backups]
      operationId: chooseBackupDisk
      x-access: owner
      summary: Make a listed disk the second place.
      description: >-
        Its first backup starts once the recovery key is confirmed. Errors are `backup-disk-unknown`, `backup-place-unusable`,
        `lake-open` and, if `lake.backup.folder` is set, `backup-place-configured`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [id]
              properties:
                id: {type: string}
                current: {$ref: '#/components/schemas/BackupConfirmation'}
                seen: {$ref: '#/components/schemas/Seen'}
      responses:
        '200':
          description: The state of backups.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/backups/bucket:
    put:
      tags: [backups]
      operationId: chooseBackupBucket
      x-access: owner
      summary: Test a bucket, and make it the second place.
      description: >-
        Its keys are never returned. Errors are those of a disk, `backup-bucket-invalid` and `address-forbidden`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackupBucket'}
      responses:
        '200':
          description: The state of backups.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/backups/decline:
    post:
      tags: [backups]
      operationId: declineBackupPlace
      x-access: owner
      summary: Do without a second place. The backups in a chosen one stay there.
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                current: {$ref: '#/components/schemas/BackupConfirmation'}
                seen: {$ref: '#/components/schemas/Seen'}
      responses:
        '200':
          description: The state of backups.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/backups/key:
    post:
      tags: [backups]
      operationId: showRecoveryKey
      x-access: owner
      summary: Show the recovery key, which is created if there is none.
      description: >-
        An open lake refuses with `lake-open`.
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                current: {$ref: '#/components/schemas/BackupConfirmation'}
      responses:
        '200':
          description: The key.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecoveryKey'}
        default: {$ref: '#/components/responses/Problem'}
  /api/backups/key/confirm:
    post:
      tags: [backups]
      operationId: confirmRecoveryKey
      x-access: owner
      summary: Confirm the recovery key by sending it back. Another key gives `backup-key-wrong`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RecoveryKey'}
      responses:
        '200':
          description: The state of backups.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/backups/folders:
    get:
      tags: [backups]
      operationId: listBackupFolders
      x-access: owner
      summary: List the folders and files that were imported in place.
      responses:
        '200':
          description: The folders, the largest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupFolders'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      tags: [backups]
      operationId: excludeBackupFolder
      x-access: owner
      summary: Leave a listed folder out of backups, or include it again.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [path, excluded]
              properties:
                path: {type: string}
                excluded: {type: boolean}
      responses:
        '200':
          description: The folders, the largest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupFolders'}
        default: {$ref: '#/components/responses/Problem'}
  /api/backups/jobs:
    post:
      tags: [backups]
      operationId: startBackupJob
      x-access: owner
      summary: Start a backup or a verification, which continues after the response.
      description: >-
        The response is 409 `backup-busy` while one is running, and 409 `backup-none` if there is nothing to verify.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [job]
              properties:
                job: {type: string, enum: [backup, verify]}
      responses:
        '200':
          description: The state of backups.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupStatus'}
        default: {$ref: '#/components/responses/Problem'}
  /api/alerts:
    get:
      tags: [operation]
      operationId: listAlerts
      x-access: owner
      summary: List active and recently resolved alerts, the rules and the receivers. Administrator only.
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
      x-access: owner
      summary: Evaluate all rules now. Administrator only.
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
      x-access: owner
      summary: Silence an alert for some minutes, or without them, dismiss it until it resolves. Administrator only.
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
      x-access: owner
      summary: Undo the dismissal or silence of an alert. Administrator only.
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
      x-access: owner
      summary: Turn a rule on or off, or change its threshold. Administrator only.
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
                seen: {$ref: '#/components/schemas/Seen'}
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
      x-access: owner
      summary: Send a test notification to a configured receiver. Administrator only.
      parameters:
        - {name: name, in: path, required: true, description: The receiver., schema: {type: string, enum: [ntfy, email, webhook]}}
      responses:
        '200':
          description: The receiver, with the result in `last`.
          content:
            application/json:
              schema: {allOf: [{$ref: '#/components/schemas/AlertReceiver'}], required: [last]}
        default: {$ref: '#/components/responses/Problem'}
  /api/traces:
    get:
      tags: [operation]
      operationId: listTraces
      x-access: owner
      summary: List the recent slow requests, failed requests and imports of this process. Administrator only.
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
      x-access: owner
      summary: Get a trace with its spans. Administrator only.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: The trace.
          content:
            application/json:
              schema: {allOf: [{$ref: '#/components/schemas/Trace'}], required: [spans, omitted_spans]}
        default: {$ref: '#/components/responses/Problem'}
  /api/log-level:
    get:
      tags: [operation]
      operationId: showLogLevel
      x-access: owner
      summary: Get the log level of this process. Administrator only.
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
      x-access: owner
      summary: Change the log level of this process until it restarts. Administrator only.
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
      x-access: owner
      summary: Profile this process with Java Flight Recorder. Administrator only.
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
      x-access: owner
      summary: Get the cache status. Administrator only.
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
      x-access: owner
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
      x-access: owner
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
      x-access: owner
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
      x-access: member
      summary: Start a file upload.
      description: |
        The server computes the file's SHA-256 as the data arrives. An upload is deleted after 7 days without activity.
        `upload-too-large` and a member's `upload-quota` (413), and `disk-full` (507), are reported before any data is
        sent. Only the account that started an upload can use its ID, and only on the same host.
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
          The ID from `POST /api/uploads`. The administrator can instead use the file's SHA-256 in hex without starting an
          upload first; the data is then verified against it.
        schema: {type: string, pattern: '^([0-9a-fA-F]{64}|[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})$'}
    head:
      tags: [imports]
      operationId: uploadOffset
      x-access: member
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
      x-access: member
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
      x-access: member
      summary: Delete an upload that has not been imported.
      responses:
        '204':
          description: The upload was deleted.
        default: {$ref: '#/components/responses/Problem'}
  /api/maps:
    get:
      tags: [maps]
      operationId: streetMaps
      x-access: member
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
      x-access: owner
      summary: Add an uploaded file as a street map.
      description: |
        Moves the uploaded file into the folder atomically. An existing map with the same name is replaced if it covers
        the same area; otherwise a number is added to the new name. If the file cannot be shown, `map-unusable` (422)
        gives the reason and the upload is kept. Administrator only.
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
      x-access: member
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
      x-access: owner
      summary: Delete a street map. Administrator only.
      responses:
        '204':
          description: The file was deleted.
        default: {$ref: '#/components/responses/Problem'}
  /api/tile-server:
    put:
      tags: [maps]
      operationId: setTileServer
      x-access: owner
      summary: Set or replace the tile server.
      description: |
        The server first fetches the world tile as a test. If that fails, `tile-server-failed` (502) gives the reason
        and nothing changes. The tile server can see which tiles are viewed. Administrator only.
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
      x-access: owner
      summary: Remove the tile server. Administrator only.
      responses:
        '204':
          description: The tile server was removed.
        default: {$ref: '#/components/responses/Problem'}
  /api/tile-server/{z}/{x}/{y}:
    get:
      tags: [maps]
      operationId: tileOfServer
      x-access: member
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
      x-access: member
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
    shardKey:
      type: apiKey
      in: header
      name: Lake-Shard-Key
      description: The key between two shards. It opens no other route.
    bearer:
      type: http
      scheme: bearer
      description: The access token printed at the first start, or a session secret.
  requestBodies:
    Invitation:
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            properties:
              seconds: {$ref: '#/components/schemas/InvitationSeconds'}
  parameters:
    ShareGrant:
      name: Lake-Share-Grant
      in: header
      description: From `POST /api/shared/unlock`, if the link has a password.
      schema: {type: string}
    AccountId: {name: id, in: path, required: true, description: The ID of a member., schema: {type: integer, minimum: 2}}
    Topic: {name: topic, in: path, required: true, description: The kind of data., schema: {$ref: '#/components/schemas/Topic'}}
    TopicRow: {name: row, in: query, description: 'Only the records of the row of a top list with this `id`.', schema: {type: string}}
    TopicService: {name: service, in: query, description: 'Only the records of a service, such as `netflix`.', schema: {type: string}}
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
      schema: {type: string, enum: [json, csv, geojson, gpx, kml, ndjson], default: json}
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
    PhotoAlbum: {name: album, in: query, description: An ID from `/api/photos/albums`., schema: {type: string}}
    PhotoFavourite: {name: favourite, in: query, description: Only favourites., schema: {type: boolean, default: false}}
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
      schema: {$ref: '#/components/schemas/SelectedKind'}
    DeviceId: {name: id, in: path, required: true, schema: {type: string}}
    DocumentId: {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/DocumentId'}}
    GeofenceId: {name: id, in: path, required: true, schema: {type: string}}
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
    LakeEndMark:
      name: Lake-End-Mark
      in: header
      description: |
        A random text. The response repeats this header, and its body ends with the text only if it is complete. Check
        and remove it, because a proxy may end a failed download normally.
      schema: {type: string, pattern: '^[A-Za-z0-9-]{16,64}$'}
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
    Shards:
      description: The shards after the request.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Shards'}
    ShardKey:
      description: The key.
      content:
        application/json:
          schema: {type: object, required: [key], properties: {key: {type: string}}}
    Moves:
      description: The moves.
      content:
        application/json:
          schema:
            type: object
            required: [moves]
            properties:
              moves: {type: array, items: {$ref: '#/components/schemas/AccountMove'}}
    ShardInternal:
      description: A document that only shards read.
      content:
        application/json:
          schema: {type: object}
    AccountChanged:
      description: The account.
      content:
        application/json:
          schema:
            type: object
            required: [account]
            properties:
              account: {$ref: '#/components/schemas/Account'}
    Invited:
      description: The account and its invitation. The code is shown only here.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/InvitedAccount'}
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
    Quotes:
      description: Up to three passages, the best first.
      content:
        application/json:
          schema:
            type: object
            required: [quotes]
            properties:
              quotes: {type: array, maxItems: 3, items: {$ref: '#/components/schemas/Quote'}}
              indexing: {type: boolean, description: True if some texts are not indexed yet. Otherwise absent.}
    ImmichResults:
      description: The closest photos, the best first.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/ImmichResults'}
    SearchResults:
      description: One page of results.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/SearchResults'}
    SearchModels:
      description: The embedding models.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/SearchModels'}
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
    ShareRequest:
      type: object
      description: Give one of `from`, `album` and `live`.
      properties:
        album: {type: string, description: An ID from `/api/photos/albums`. Its link shows only photos.}
        from: {type: string, format: date, description: The first local day.}
        to: {type: string, format: date, description: 'The last local day, by default the first. At most 366 days.'}
        photos:
          type: [boolean, array]
          items: {type: string}
          maxItems: 1000
          description: IDs from `/api/photos`, or true for all that may be shared now, except pictures of chats. By default, days have none and an album has all.
        hidden_places:
          type: array
          items: {type: string}
          maxItems: 200
          description: IDs from `/api/places` or a preview. The link hides each like a privacy zone.
        shown_places:
          type: array
          items: {type: string}
          maxItems: 200
          description: IDs from a preview. The link hides every place where you often sleep, except these.
        live: {type: boolean, description: Shares the current position.}
        device: {type: string, description: 'The device of a live link. By default, the own one that reported last.'}
        title: {type: string, maxLength: 100, description: 'Visitors see it, or else the current name of the album.'}
        expires:
          type: string
          format: date-time
          description: By default in 30 days, and at most in 366. For a live link, in 1 hour and at most in 30 days.
        password: {type: string, minLength: 8, maxLength: 200}
    Share:
      type: object
      required: [id, kind, title, from, to, device, photos, password, created, expires, expired, last_used, hidden_places, shown_places]
      properties:
        id: {type: string, format: uuid}
        kind: {type: string, enum: [day, trip, live, album]}
        title: {type: string}
        from: {type: [string, 'null'], format: date}
        to: {type: [string, 'null'], format: date}
        device: {type: [string, 'null']}
        album: {type: string, description: The ID of a shared album.}
        album_name: {type: [string, 'null'], description: Only in the list. Null if the link has no album or it no longer exists.}
        photos: {type: integer, description: The number of chosen photos.}
        chat_photos: {type: integer, description: Only in the list. How many of them are from chats.}
        hidden_places: {type: array, items: {type: string}, description: Includes the hidden sleeping places that its days had when it was created.}
        shown_places: {type: array, items: {type: string}}
        password: {type: boolean}
        created: {type: string, format: date-time}
        expires: {type: string, format: date-time}
        expired: {type: boolean}
        last_used: {type: [string, 'null'], format: date-time, description: Exact to a minute.}
        url: {type: string}
        token: {type: string}
        reach: {type: string, enum: [configured, network, machine], description: From where the URL works.}
        qr: {type: array, items: {type: string}, description: The rows of a QR code of the URL.}
    NewShare:
      allOf: [{$ref: '#/components/schemas/Share'}]
      required: [url, token, reach]
    Shares:
      type: object
      required: [shares]
      properties:
        shares: {type: array, items: {$ref: '#/components/schemas/Share'}}
    SharePassword:
      type: object
      required: [password]
      properties:
        password: {type: string}
    ShareGrant:
      type: object
      required: [grant]
      properties:
        grant: {type: string}
    SharedView:
      type: object
      description: What a link shows, without its owner's privacy zones. Each `zone` is an IANA time zone.
      required: [kind, title, from, to, expires, bounds, distance_m, position, days]
      properties:
        kind: {type: string, enum: [day, trip, live, album]}
        title: {type: string}
        from: {type: [string, 'null'], format: date}
        to: {type: [string, 'null'], format: date}
        expires: {type: string, format: date-time}
        bounds:
          type: [array, 'null']
          items: {type: number}
          minItems: 4
          maxItems: 4
          description: West, south, east and north. Across the antimeridian, west is the greater.
        distance_m: {type: integer, description: Of the visible routes.}
        position:
          type: [object, 'null']
          description: Of a live link. Null while it is unknown or in a privacy zone.
          required: [lon, lat, time, accuracy]
          properties:
            lon: {type: number}
            lat: {type: number}
            time: {type: string, format: date-time}
            accuracy: {type: [number, 'null'], description: Metres.}
        days: {type: array, items: {$ref: '#/components/schemas/SharedDay'}}
        photos:
          type: array
          description: Only of an album, which has no `days`. The oldest first, then those without a date.
          items: {$ref: '#/components/schemas/SharedAlbumPhoto'}
        withheld:
          type: object
          description: Only in a preview. How many were left out or shortened.
          required: [stays, routes, photos]
          properties:
            stays: {type: integer}
            routes: {type: integer}
            photos: {type: integer}
            from_chats: {type: integer, description: Only of an album. Its pictures of chats.}
            videos: {type: integer, description: Only of an album.}
            without_file: {type: integer, description: Only of an album. Its photos that have only a sidecar.}
        choices:
          type: object
          description: Only in a preview. What the owner decides one by one.
          required: [places, chat_photos]
          properties:
            places:
              type: array
              description: The places of these days outside the privacy zones, and the sleeping places that hide, or would hide, something of the link.
              items:
                type: object
                required: [id, name, town, often_slept_at, hidden]
                properties:
                  id: {type: string}
                  name: {type: string, description: 'As the owner knows it. Visitors get no generated label.'}
                  town: {type: string}
                  often_slept_at: {type: boolean, description: Such a place is hidden unless it is in `shown_places`.}
                  hidden: {type: boolean, description: Also true if it is close to a hidden place.}
            chat_photos:
              type: array
              description: The pictures of chats that were chosen, or that a request for all photos leaves out.
              items: {$ref: '#/components/schemas/SharedPhoto'}
    SharePreview:
      allOf: [{$ref: '#/components/schemas/SharedView'}]
      required: [withheld, choices]
    SharedDay:
      type: object
      required: [date, distance_m, stays, routes, photos]
      properties:
        date: {type: string, format: date}
        distance_m: {type: integer}
        stays:
          type: array
          items:
            type: object
            required: [start, end, zone, lon, lat, name, town, country]
            properties:
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              zone: {type: string}
              lon: {type: number}
              lat: {type: number}
              name: {type: string, description: 'The name of the place, or else its district or town.'}
              town: {type: string}
              country: {type: string}
        routes:
          type: array
          items:
            type: object
            required: [start, end, zone, mode, distance_m, path]
            properties:
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              zone: {type: string}
              mode: {$ref: '#/components/schemas/Mode'}
              distance_m: {type: integer}
              path: {type: array, items: {type: array, items: {type: number}, minItems: 2, maxItems: 2}, description: Longitudes and latitudes.}
        photos:
          type: array
          items: {$ref: '#/components/schemas/SharedPhoto'}
    SharedAlbumPhoto:
      type: object
      required: [id, day, width, height]
      properties:
        id: {type: string}
        day: {type: [string, 'null'], format: date, description: The local day.}
        width: {type: integer}
        height: {type: integer}
    SharedPhoto:
      type: object
      required: [id, time, zone, lon, lat, width, height]
      properties:
        id: {type: string}
        time: {type: string, format: date-time}
        zone: {type: string}
        lon: {type: number}
        lat: {type: number}
        width: {type: integer}
        height: {type: integer}
    PrivacyZoneFields:
      type: object
      properties:
        name: {type: string, maxLength: 100}
        lon: {type: number, minimum: -180, maximum: 180}
        lat: {type: number, minimum: -90, maximum: 90}
        radius: {type: integer, minimum: 200, maximum: 5000, description: Metres. A new zone has 200 by default.}
        enabled: {type: boolean}
        seen: {$ref: '#/components/schemas/Seen'}
    PrivacyZone:
      type: object
      required: [id, name, lon, lat, radius, home, enabled, removable, hidden_area]
      properties:
        id: {type: string, format: uuid}
        name: {type: string, description: Empty for a home that has not been named.}
        lon: {type: number}
        lat: {type: number}
        radius: {type: integer}
        home: {type: boolean, description: Whether it was made from a home of the timeline.}
        enabled: {type: boolean}
        removable: {type: boolean, description: False while the timeline has this home.}
        hidden_area:
          type: object
          description: The larger circle with a shifted centre that is removed from links.
          required: [lon, lat, radius]
          properties:
            lon: {type: number}
            lat: {type: number}
            radius: {type: integer}
    PrivacyZones:
      type: object
      required: [zones]
      properties:
        zones: {type: array, items: {$ref: '#/components/schemas/PrivacyZone'}}
    DocumentId:
      type: string
      description: The ID of an item. For an email's attachment, a dot and its position among the attachments follow, counted from 1.
    DocumentSummary:
      type: object
      required: [id, name, title, type, bytes, source, time, timeFrom, message, state, pages, truncated, hasPreview, excerpt]
      properties:
        id: {$ref: '#/components/schemas/DocumentId'}
        name: {type: string, description: The name of its file.}
        title: {type: [string, 'null'], description: The title from a `name-document` correction.}
        type: {type: string, enum: [pdf, word, spreadsheet, presentation, text, screenshot], description: Screenshots are not listed.}
        bytes: {type: integer, format: int64}
        source: {type: string, enum: [file, email, chat]}
        time: {type: [string, 'null'], format: date-time, description: 'When its message was sent, or noon in UTC of a date from any other source.'}
        timeFrom:
          type: [string, 'null']
          enum: [edit, message, name, file, null]
          description: The first of these that it has, which are a `date-document` correction, its message, a date in its name and its creation date.
        message:
          type: [object, 'null']
          description: The email or chat message that it is attached to.
          required: [id, title, sender]
          properties:
            id: {type: string}
            title: {type: string, description: 'The subject, or the name of the conversation.'}
            sender: {type: string}
        state:
          type: string
          description: Whether it has text, or why not.
          enum: [ready, pending, needs-ocr, empty, encrypted, damaged, too-large, timeout, unsupported, secret, left-out, needs-poppler, needs-catdoc, unavailable]
        reason: {type: string, description: A sentence that says why it has no text.}
        pages: {type: integer, description: 'The number of pages, slides or sheets; 0 if it has none or they are unknown.'}
        truncated: {type: boolean, description: Whether some text is missing because of a limit or damage.}
        hasPreview: {type: boolean, description: Whether its pages are available as images.}
        excerpt: {type: string, description: The start of its text.}
    DocumentDetails:
      allOf:
        - {$ref: '#/components/schemas/DocumentSummary'}
        - type: object
          required: [texts, copies, suggestedDate, recognition]
          properties:
            texts: {type: array, items: {type: string}, description: 'The plain text of each page, or a single text if it has no pages.'}
            copies: {type: array, items: {$ref: '#/components/schemas/DocumentSummary'}, description: Up to 100 other files and attachments with the same content.}
            suggestedDate: {type: [string, 'null'], format: date, description: 'A date from its first lines, unless it has that date or an edited one. It is never applied by itself.'}
            recognition: {type: [string, 'null'], enum: [available, running, done, null], description: 'Whether all of its pages can be recognised, are being recognised on request, or have been. Null if it has no such pages.'}
    DocumentList:
      type: object
      description: '`types`, `years` and `sources` count the documents for each value of one filter, given the other two.'
      required: [documents, next, total, types, years, sources]
      properties:
        documents: {type: array, items: {$ref: '#/components/schemas/DocumentSummary'}}
        next: {type: [string, 'null'], description: The `after` of the next page.}
        total: {type: integer, description: The number of documents on all pages.}
        types: {type: object, additionalProperties: {type: integer}}
        years: {type: object, additionalProperties: {type: integer}}
        sources: {type: object, additionalProperties: {type: integer}}
    DocumentStatus:
      type: object
      required: [pending, missingTools, ocr]
      properties:
        pending: {type: integer, description: The number of documents whose text is still to be extracted.}
        missingTools: {type: array, items: {type: string}, description: 'Which of the Debian packages `poppler-utils`, `catdoc` and `tesseract-ocr` are not installed.'}
        ocr:
          type: object
          description: Text recognition. A screenshot counts as one page.
          required: [enabled, languages, installedLanguages, pagesDone, pagesLeft, secondsLeft]
          properties:
            enabled: {type: boolean}
            languages: {type: array, items: {type: string}, description: 'The codes of Tesseract, such as `eng`.'}
            installedLanguages: {type: array, items: {type: string}}
            pagesDone: {type: integer}
            pagesLeft: {type: integer, description: Also counted while it is off.}
            secondsLeft: {type: [integer, 'null'], description: Known once some pages have been read.}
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
        playbackUrl: {type: string, description: 'For a video, the link to play. It can have another type and size.'}
        motionUrl: {type: string, description: 'For a still, the link to its video, if it is a live or motion photo.'}
        convertedUrl: {type: string, description: 'The link to a copy of either video that browsers can play.'}
        expires: {type: string, format: date-time}
    MediaStatus:
      type: object
      required: [locating, thumbnailsPending, uncopiedFiles, unsavedUploads, copy, tools]
      properties:
        locating: {type: boolean}
        thumbnailsPending: {type: integer}
        uncopiedFiles: {type: integer, description: Files imported by path or URL that the lake is about to copy.}
        unsavedUploads: {type: integer, description: Uploads that will be deleted once their media are saved.}
        problem: {type: string, description: Why the work has stopped for now.}
        copy:
          type: object
          required: [state, files, bytes, freeBytes]
          properties:
            state: {type: string, enum: [none, running, no-space]}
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
        rule: {$ref: '#/components/schemas/AlertRuleName'}
        severity: {type: string, enum: [warning, critical]}
        state: {type: string, enum: [firing, dismissed, silenced, resolved]}
        started: {type: string, format: date-time}
        resolved: {type: string, format: date-time}
        silenced_until: {type: string, format: date-time}
        parameters: {type: object, additionalProperties: {type: [string, integer]}, description: The facts; their names depend on the rule.}
        title: {type: string}
        detail: {type: string}
        advice: {type: string, description: What to do.}
    BackupConfirmation:
      type: string
      description: >-
        The password or the access token. A session needs it unless it began with a link in the last 15 minutes; otherwise
        the response is 403 `sign-in-stale`.
    BackupBucket:
      type: object
      additionalProperties: false
      required: [url, accessKey, secretKey]
      properties:
        url: {type: string, description: 'Such as `s3://bucket/prefix`.'}
        accessKey: {type: string}
        secretKey: {type: string}
        endpoint: {type: string, description: 'Such as `https://s3.example.com`. Leave it out for the provider''s own servers.'}
        region: {type: string}
        current: {$ref: '#/components/schemas/BackupConfirmation'}
        seen: {$ref: '#/components/schemas/Seen'}
    BackupDisk:
      type: object
      required: [id, mount, folder, type, freeBytes, totalBytes, writable]
      properties:
        id: {type: string}
        mount: {type: string}
        folder: {type: string, description: Where its backups would be.}
        type: {type: string, description: Its file system.}
        freeBytes: {type: integer}
        totalBytes: {type: integer}
        writable: {type: boolean}
    BackupDisks:
      type: object
      required: [disks]
      properties:
        disks: {type: array, items: {$ref: '#/components/schemas/BackupDisk'}}
    BackupFolders:
      type: object
      required: [folders]
      properties:
        folders:
          type: array
          items:
            type: object
            required: [path, files, bytes, excluded]
            properties:
              path: {type: string}
              files: {type: integer}
              bytes: {type: integer}
              excluded: {type: boolean}
    BackupStatus:
      type: object
      required: [place, declined, nightly, keyConfirmed, last, verification, running, problem, concerns]
      properties:
        place:
          type: [object, 'null']
          description: Where nightly backups go, if not into the data folder.
          required: [location, configured]
          properties:
            location: {type: string, description: A path or a URL.}
            configured: {type: boolean, description: 'Whether `lake.backup.folder` names it, so that it cannot be changed here.'}
        declined: {type: boolean, description: Whether the administrator wants no second place.}
        nightly: {type: boolean}
        keyConfirmed: {type: boolean}
        last:
          type: [object, 'null']
          description: The newest backup in the second place, or else in the data folder.
          required: [location, made, encrypted, bytes, points, files, folderFiles, leftOutFiles, missingFiles, missing, unlocatedImports, settings]
          properties:
            location: {type: string}
            made: {type: string, format: date-time}
            encrypted: {type: boolean}
            bytes: {type: integer}
            points: {type: integer}
            files: {type: integer, description: Files that are kept in the lake.}
            folderFiles: {type: integer, description: Files from folders that were imported in place.}
            leftOutFiles: {type: integer}
            missingFiles: {type: integer, description: Files that could not be read.}
            missing: {type: array, items: {type: string}, description: The paths of the first of those.}
            unlocatedImports: {type: integer, description: Imports whose files were still being processed and are missing too.}
            settings: {type: boolean, description: 'Whether it has the settings and `connections.key`.'}
        verification:
          type: [object, 'null']
          required: [time, location, files, problem]
          properties:
            time: {type: string, format: date-time}
            location: {type: string}
            files: {type: integer}
            problem: {type: [string, 'null'], description: Why it failed.}
        running:
          type: [object, 'null']
          required: [job, step, bytes, totalBytes]
          properties:
            job: {type: string, enum: [backup, verify]}
            step: {type: string, enum: [waiting, database, files]}
            bytes: {type: integer}
            totalBytes: {type: integer, description: 0 if the size of the step is unknown.}
        problem: {type: [string, 'null'], description: Why the last backup failed or the next one will.}
        concerns:
          type: array
          description: Why the component `backups` is degraded, the most urgent first.
          items: {type: string, enum: [failed, unverified, incomplete, unencrypted, unconfirmed, single]}
    RecoveryKey:
      type: object
      required: [key]
      properties:
        key: {type: string}
    AlertRuleName:
      type: string
      description: More may be added.
      enum: [database-down, quorum-lost, disk-filling, backup-overdue, archive-failing, certificate-expiring, device-silent, live-rejects,
        import-failed, import-stuck, import-rejects, consumer-lagging, replica-lagging, replica-down, shard-unreachable,
        connection-failing, export-due, backup-incomplete, backup-unverified, backup-key-unconfirmed, backup-single]
    AlertRule:
      type: object
      required: [rule, enabled, threshold, unit, default, min, max, condition]
      properties:
        rule: {$ref: '#/components/schemas/AlertRuleName'}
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
            outcome: {type: string, enum: [delivered, partly-delivered, refused, redirected, login-failed, timeout, unreachable, host-unknown, tls-failed]}
            status: {type: integer, description: 'The HTTP or SMTP status, or 0 without one.'}
    Cluster:
      type: object
      required: [clustered, name, state, paused, primary, durability, quorum, etcd, nodes, slots, archive, problems]
      properties:
        clustered: {type: boolean, const: true}
        name: {type: string}
        state: {type: string, enum: [healthy, degraded, read_only, unavailable]}
        paused: {type: boolean, description: Whether automatic failover is paused.}
        primary: {type: [string, 'null']}
        durability: {type: string, enum: [quorum, available, asynchronous]}
        quorum:
          type: object
          required: [required, copies]
          properties:
            required: {type: integer, description: The copies that a write needs.}
            copies: {type: integer, description: The primary and the standbys that receive its changes.}
        etcd:
          type: object
          required: [members, up]
          properties:
            members: {type: integer}
            up: {type: integer}
        nodes:
          type: array
          items:
            type: object
            required: [name, address, role, state, timeline, lag_bytes, etcd, redis]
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
            required: [name, active, retained_bytes]
            properties:
              name: {type: string}
              active: {type: boolean}
              retained_bytes: {type: integer}
        archive:
          type: [object, 'null']
          description: Null if archiving is off or there is no primary.
          required: [age_seconds, waiting, failing]
          properties:
            age_seconds: {type: [integer, 'null']}
            waiting: {type: integer, description: Log segments that are not archived yet.}
            failing: {type: boolean}
        problems:
          type: array
          description: The most serious first.
          items:
            type: object
            required: [code, subject, message]
            properties:
              code: {type: string}
              subject: {type: string, description: 'The host, slot or parameter, or empty.'}
              message: {type: string}
    Index:
      type: object
      required: [name, table, type, role, purpose, definition, status, bytes, scans, bloat, backlog]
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
      required: [code, severity, index, message, detail, fix, figures]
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
      required: [index, phase, share]
      properties:
        index: {type: string}
        phase: {type: string, description: 'As in pg_stat_progress_create_index, or empty.'}
        share: {type: [number, 'null'], description: How much of this phase is done.}
    IndexJob:
      type: object
      required: [id, action, state, done, total, seconds, progress, findings, changes, statements, error]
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
            required: [index, bytes_before, bytes_after]
            properties:
              index: {type: string}
              bytes_before: {type: integer}
              bytes_after: {type: integer}
        statements:
          type: array
          description: For advice, the statements that took most time, grouped by command and tables.
          items:
            type: object
            required: [command, tables, calls, millis, pages, query_id]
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
                items: {allOf: [{$ref: '#/components/schemas/StageFigures'}], required: [start]}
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
    GeofenceInput:
      type: object
      description: A circle by `lon` and `lat` or by `place`, or a `geometry`.
      properties:
        seen: {$ref: '#/components/schemas/Seen'}
        id: {type: string, pattern: '^[a-z0-9-]{1,100}$', description: 'Default: made from the name.'}
        name: {type: string, minLength: 1, maxLength: 100, description: 'Unique. Default: the name of the place.'}
        lon: {type: number}
        lat: {type: number}
        place: {type: string, description: An ID from `/api/places`. Only for a new geofence.}
        radius: {type: number, minimum: 10, maximum: 500000, description: 'Metres. Default for a new circle: 100.'}
        geometry: {type: object, description: 'A GeoJSON Point, Polygon or MultiPolygon. An edge of more than 180 degrees takes the short way.'}
    Geofence:
      type: object
      oneOf: [{$ref: '#/components/schemas/CircleShape'}, {$ref: '#/components/schemas/PolygonShape'}]
      required: [id, name, bbox, created, inside]
      properties:
        id: {type: string, description: It never changes.}
        name: {type: string}
        bbox: {type: array, items: {type: number}, minItems: 4, maxItems: 4, description: 'West, south, east, north. West is less than east.'}
        created: {type: string, format: date-time}
        inside:
          type: array
          description: The live devices that are inside.
          items:
            type: object
            required: [device, name, own, since]
            properties:
              device: {type: string}
              name: {type: string}
              own: {type: boolean}
              since: {type: [string, 'null'], format: date-time, description: Null if it was inside when the geofence was drawn.}
    CircleShape:
      type: object
      required: [shape, lon, lat, radius]
      properties:
        shape: {type: string, enum: [circle]}
        lon: {type: number}
        lat: {type: number}
        radius: {type: number, description: Metres.}
    PolygonShape:
      type: object
      required: [shape, geometry]
      properties:
        shape: {type: string, enum: [polygon]}
        geometry:
          description: GeoJSON. Longitudes continue beyond ±180 across the antimeridian.
          oneOf:
            - {type: object, required: [type, coordinates], properties: {type: {const: Polygon}, coordinates: {type: array, items: {$ref: '#/components/schemas/Ring'}}}}
            - {$ref: '#/components/schemas/MultiPolygon'}
    Ring: {type: array, description: A closed line of longitudes and latitudes., items: {type: array, items: {type: number}, minItems: 2, maxItems: 2}}
    MultiPolygon:
      type: object
      required: [type, coordinates]
      properties:
        type: {const: MultiPolygon}
        coordinates: {type: array, items: {type: array, items: {$ref: '#/components/schemas/Ring'}}}
    Geofences:
      type: object
      required: [geofences]
      properties:
        geofences: {type: array, items: {$ref: '#/components/schemas/Geofence'}}
    GeofenceVisits:
      type: object
      required: [count, seconds, first, last, months, visits]
      properties:
        count: {type: integer}
        seconds: {type: integer, description: The total time inside.}
        first: {type: [string, 'null'], format: date-time}
        last: {type: [string, 'null'], format: date-time}
        months:
          type: array
          description: A visit counts in the month in which it began. Its time is split between the months.
          items:
            type: object
            required: [month, count, seconds]
            properties:
              month: {type: string, example: 2019-07}
              count: {type: integer}
              seconds: {type: integer}
        visits:
          type: array
          description: Newest first.
          items:
            type: object
            required: [start, end, seconds, timeZone, ongoing]
            properties:
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              seconds: {type: integer}
              timeZone: {type: string}
              ongoing: {type: boolean, description: Whether one of your own devices is still inside.}
    Family:
      type: object
      required: [sharing, device, members]
      properties:
        sharing: {type: boolean}
        device: {type: [string, 'null']}
        members:
          type: array
          items:
            type: object
            required: [account, name, self, position, battery, displayName, town, countryCode]
            properties:
              account: {type: integer}
              name: {type: string}
              displayName: {type: [string, 'null'], description: 'Chosen by the member, and not unique.'}
              town: {type: string, description: 'The town nearest to `position`. Empty at sea and without a position.'}
              countryCode: {type: string}
              self: {type: boolean}
              battery: {type: [number, 'null'], description: Percent.}
              position:
                type: [object, 'null']
                required: [lon, lat, accuracy, time, ageSeconds]
                properties:
                  lon: {type: number}
                  lat: {type: number}
                  accuracy: {type: [number, 'null'], description: Metres.}
                  time: {type: string, format: date-time}
                  ageSeconds: {type: integer, description: By the server's clock.}
    Event:
      type: object
      description: The fields depend on `type`. Unknown values are omitted.
      required: [type, id]
      properties:
        type: {type: string, enum: [position, import, days, enter, leave, hello, heartbeat, gap]}
        id: {type: integer, description: Increases in commit order.}
        geofence: {type: string}
        geofenceName: {type: string}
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
      required: [id, url, type, device, bbox, delivered, waiting, missed, failures, geofence]
      properties:
        id: {type: string, format: uuid}
        url: {type: string, description: The URL without user name and password.}
        secret: {type: string}
        type: {type: array, items: {type: string, enum: [position, enter, leave, import, days]}}
        device: {type: array, items: {type: string}}
        geofence: {type: array, items: {type: string}}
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
    NewWebhook:
      allOf: [{$ref: '#/components/schemas/Webhook'}]
      required: [secret]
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
        current: {type: object, additionalProperties: true, description: 'With `edit-conflict`, the stored values. See `Seen`.'}
    Seen:
      type: object
      additionalProperties: true
      description: |
        The values that a change expects to replace. If a field is stored with neither this value nor the new one, the
        whole request is refused with 409 `edit-conflict`. Null and the empty string are the same. It can have:

        - Geofence: `name`, `lon`, `lat`, `radius`, `geometry`.
        - Privacy zone: `name`, `lon`, `lat`, `radius`.
        - Device: `name`, `mapping`.
        - Connection: any field that is listed for it.
        - Display name: `displayName`.
        - Language model: `url`, `model`, `contextTokens`.
        - Immich: `url`.
        - Tile server: `host`, and `tiles`, which changes with the address.
        - Second place of backups: `place`, which is its `location`.
        - Alert rule: `threshold`.
        - Cache region: `bytes`.

        A correction is compared only with what an earlier one has set, not with imported or detected values:

        - `set-note`: `text`.
        - `name-place`: `name`, `category`.
        - `name-trip`, `add-trip`, `rename-album`, `name-document`: `name`.
        - `set-home`, `dismiss-home`: `homes`, which lists those in these days with `lon`, `lat`, `first_day` and
          `last_day`. The last day of the present home is empty.
        - `retime-stay`: `start`, `end`.
        - `move-stay`, `move-photo`: `lon`, `lat`.
        - `set-mode`: `mode`, `mode_detail`.
        - `retime-photo`: `local_time`, without seconds.
        - `date-document`: `date`.
        - `link-payment`, `unlink-payment`: `kind`, `link`, `other` and `at` of the latest correction of this link.
          `transfer` and `refund` count as one link.
        - `set-birthday`: `birthday`.
        - `set-source`: `interval`.

        Other kinds ignore it.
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
    Account:
      type: object
      required: [id, name, role, state, created, lastUsed, invitationExpires, problem, shard]
      properties:
        id: {type: integer}
        name: {type: string}
        displayName: {type: [string, 'null'], description: 'Chosen by the member, and not unique.'}
        role: {type: string, enum: [administrator, member]}
        state:
          description: |
            An account is `invited` until the first sign-in after it was added or reset. On a coordinator, it is
            `pending` if its creation was interrupted, and `unreachable` while its shard is down.
          type: string
          enum: [invited, active, disabled, deleting, pending, unreachable]
        created: {type: string, format: date-time}
        lastUsed: {type: [string, 'null'], format: date-time, description: 'The last use of a signed-in browser, exact to the hour.'}
        invitationExpires: {type: [string, 'null'], format: date-time, description: Null if no invitation is valid.}
        problem: {type: [string, 'null'], description: 'Why the account is pending or unreachable, or why its deletion cannot finish.'}
        shard: {type: [string, 'null'], description: The name of the account's shard; null on a standalone lake.}
    Shards:
      type: object
      required: [role, name, shards, strategy]
      properties:
        role: {type: string, enum: [standalone, coordinator, shard]}
        name: {type: [string, 'null'], description: The name of the shard that answers.}
        shards:
          type: array
          items:
            type: object
            required: [name, url, coordinator, status, problem, version, schema, accounts, bytes]
            properties:
              name: {type: string}
              url: {type: string}
              coordinator: {type: boolean}
              status: {type: string, enum: [up, degraded, down, unreachable]}
              problem: {type: [string, 'null']}
              version: {type: [string, 'null']}
              schema: {type: [integer, 'null']}
              accounts: {type: [integer, 'null'], description: The number of members.}
              bytes: {type: [integer, 'null'], description: The size of the database.}
        strategy:
          description: A `ShardStrategy` with all fields of its kind. Only the coordinator has one.
          oneOf:
            - type: [object, 'null'] # Beside oneOf, openapi-typescript would drop the null.
              required: [kind, buckets]
              properties: {kind: {const: hash}, buckets: {type: object, additionalProperties: {type: integer}}}
            - type: object
              required: [kind, ranges]
              properties: {kind: {const: range}, ranges: {type: array, items: {allOf: [{$ref: '#/components/schemas/ShardRange'}], required: [to]}}}
            - type: object
              required: [kind, regions, fallback]
              properties: {kind: {const: region}, regions: {type: array, items: {$ref: '#/components/schemas/ShardRegion'}}, fallback: {type: [string, 'null']}}
    AccountMove:
      type: object
      required: [id, batch, account, name, from, to, url, reason, step, abortable, bytes, copiedBytes, pauseMillis, problem, history, created, finished]
      properties:
        id: {type: integer}
        batch: {type: integer, description: Shared by the moves that one request has queued.}
        account: {type: integer}
        name: {type: [string, 'null']}
        from: {type: string}
        to: {type: string}
        url: {type: [string, 'null'], description: The member's new address.}
        reason: {type: string, enum: [move, rebalance, drain]}
        step:
          type: string
          enum: [queued, originals, fence, rows, switch, cleanup, done, aborted, failed]
          description: From `cleanup` on, the account works on its new shard.
        abortable: {type: boolean}
        bytes: {type: integer, description: An estimate.}
        copiedBytes: {type: integer}
        pauseMillis: {type: [integer, 'null'], description: From the last `fence` to `cleanup`.}
        problem: {type: [string, 'null'], description: Why the move is waiting or has failed.}
        history: {type: object, description: When each step last began., additionalProperties: {type: string, format: date-time}}
        created: {type: string, format: date-time}
        finished: {type: [string, 'null'], format: date-time}
    PlannedMove:
      type: object
      description: The numbers are null if the account could not be measured.
      required: [account, name, from, to, url, bytes, rowBytes, originalBytes, devices, mqttDevices, blockers]
      properties:
        account: {type: integer}
        name: {type: string}
        from: {type: string}
        to: {type: string}
        url: {type: [string, 'null'], description: The member's new address.}
        bytes: {type: [integer, 'null']}
        rowBytes: {type: [integer, 'null']}
        originalBytes: {type: [integer, 'null']}
        devices: {type: [integer, 'null']}
        mqttDevices: {type: [integer, 'null'], description: Those that must be set up again.}
        blockers:
          type: array
          items:
            type: object
            required: [code, detail]
            properties:
              code: {type: string}
              detail: {type: string}
    UnplacedAccount:
      type: object
      description: A member for whom the strategy has no shard, and who therefore stays.
      required: [account, name, shard, reason]
      properties:
        account: {type: integer}
        name: {type: string}
        shard: {type: string}
        reason: {type: string}
    ShardStrategy:
      type: object
      required: [kind]
      additionalProperties: false
      properties:
        kind: {type: string, enum: [hash, range, region]}
        buckets: {type: object, readOnly: true, description: 'For `hash`: the number of buckets of each shard.'}
        ranges:
          description: For `range`.
          type: array
          items: {$ref: '#/components/schemas/ShardRange'}
        regions:
          description: For `region`.
          type: array
          items:
            type: object
            required: [shard]
            properties:
              shard: {type: string}
              countries: {type: array, items: {type: string}, description: ISO 3166-1 alpha-2 codes.}
              area: {type: [object, 'null'], description: 'GeoJSON that consists of polygons. Responses have one MultiPolygon.'}
        fallback: {type: [string, 'null'], description: 'For `region`: the shard for homes outside all regions.'}
    ShardRange:
      type: object
      required: [shard, from]
      properties:
        shard: {type: string}
        from: {type: integer, minimum: 1}
        to: {type: [integer, 'null'], description: The last account number; null for no end.}
    ShardRegion:
      type: object
      required: [shard, countries, area]
      properties:
        shard: {type: string}
        countries: {type: array, items: {type: string}}
        area: {oneOf: [{$ref: '#/components/schemas/MultiPolygon'}, {type: 'null'}]}
    AccountContents:
      type: object
      required: [account, contents]
      properties:
        account: {$ref: '#/components/schemas/Account'}
        contents:
          type: object
          required: [points, measurements, items, edits, imports, devices, uploadedBytes]
          properties:
            points: {type: integer}
            measurements: {type: integer}
            items: {type: integer, description: 'Photos, emails, appointments and other items, including hidden ones.'}
            edits: {type: integer}
            imports: {type: integer}
            devices: {type: integer, description: Live devices.}
            uploadedBytes: {type: integer, description: 'Kept uploads, copies of photos, emails and documents, and unfinished uploads.'}
    Accounts:
      type: object
      required: [accounts]
      properties:
        accounts:
          type: array
          items: {$ref: '#/components/schemas/Account'}
    InvitationSeconds: {type: integer, minimum: 1, maximum: 2592000, default: 604800, description: How long the invitation is valid.}
    InvitedAccount:
      type: object
      required: [account, invitation]
      properties:
        account: {$ref: '#/components/schemas/Account'}
        invitation:
          type: object
          required: [code, url, reach, expires]
          properties:
            code: {type: string, description: Works once as the `token` of `POST /api/session`.}
            url: {type: string, description: A link that contains the code.}
            reach:
              description: Where the link works. It uses `lake.url`, an address in the server's network, or localhost.
              type: string
              enum: [configured, network, machine]
            expires: {type: string, format: date-time}
    PasswordStatus:
      type: object
      required: [name, changed, currentNeeded]
      properties:
        name: {type: string, description: The name with which the account signs in.}
        changed: {type: [string, 'null'], format: date-time, description: When the password was set; null without one.}
        currentNeeded: {type: boolean, description: Whether this caller must send `current` to change the password.}
    SecondFactor:
      type: object
      required: [name, enabled, recoveryCodesLeft, keyMissing, requiredForMembers]
      properties:
        name: {type: string, description: The name with which the account signs in.}
        enabled: {type: [string, 'null'], format: date-time, description: When it was turned on; null without one.}
        recoveryCodesLeft: {type: integer}
        keyMissing: {type: boolean, description: 'Whether its secret cannot be decrypted, so that only recovery codes work.'}
        requiredForMembers: {type: boolean}
    SecondFactorConfirmation:
      type: object
      description: A wrong password gets 403 `password-wrong` and uses up no code. A code is refused as at a sign-in.
      required: [password, code]
      additionalProperties: false
      properties:
        password: {type: string, format: password, description: The password or the access token.}
        code: {type: string, description: 'A code from the authenticator app or, once the second factor is on, a recovery code.'}
    RecoveryCodes:
      type: object
      required: [recoveryCodes]
      properties:
        recoveryCodes: {type: array, items: {type: string}}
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
          description: Empty for members.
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
        - {"account": {"id": 1, "name": "owner"}, "open": true, "version": "0.3.0", "commit": "0123abcd"}
      required: [account, open, version]
      properties:
        account:
          type: object
          required: [id, name]
          properties:
            id: {type: integer}
            name: {type: string}
            displayName: {type: string, description: 'Absent if none is set, or if the database does not respond within a second.'}
        checklistDismissed: {type: boolean, description: Whether the checklist of the first run is dismissed or complete. Absent if the database does not respond within a second.}
        open: {type: boolean, description: Whether requests from the server's own machine need no token.}
        version: {type: string}
        commit: {type: string, description: 'The Git commit from which the program was built, followed by `-dirty` if the sources had uncommitted changes. Absent if they were not a Git checkout.'}
    Summary:
      type: object
      examples:
        - {"generation": 12, "fixes": 3, "first": "2020-01-02T03:04:05.678Z", "last": "2020-02-01T00:00:00Z", "days": 2, "bounds": [13.3, 52.4, 13.5, 52.6], "features": {"stay": 4}, "counts": {"point": 3, "stay": 4}, "sources": [{"feed": "google.records", "fixes": 3}], "countries": 1, "located": true, "sample": false}
      required: [generation, fixes, first, last, days, bounds, features, counts, sources, countries, sample, located]
      properties:
        generation: {type: integer}
        fixes: {type: integer}
        first: {type: [string, 'null'], format: date-time}
        last: {type: [string, 'null'], format: date-time}
        days: {type: integer}
        bounds: {type: [array, 'null'], description: 'West, south, east and north, in degrees.', items: {type: number}, minItems: 4, maxItems: 4}
        features: {type: object, description: Counts by kind., additionalProperties: {type: integer}}
        counts: {$ref: '#/components/schemas/Counts'}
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
        rows: {type: array, items: {type: array, items: {type: [string, number, boolean, 'null']}}}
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
        rows: {type: array, items: {type: array, items: {type: [string, number, boolean, 'null']}}}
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
        features_next: {type: string, description: 'Present if there are more than 100,000 features, or more than fit into one response: the `after` value with which to continue this day in `/api/shapes`.'}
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
        - chat
        - call
        - post
        - payment
        - booking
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
        at: {type: array, items: {type: number}, minItems: 2, maxItems: 2, description: Longitude and latitude from its metadata.}
        inferredAt: {type: array, items: {type: number}, minItems: 2, maxItems: 2, description: Where the user was when a photo without a position was taken.}
        file: {$ref: '#/components/schemas/PhotoFile'}
        place: {type: string, description: The ID of the place where the user was staying.}
        favourite: {type: boolean, description: Present if it is a favourite.}
        town: {type: string, description: Only present when a single photo is requested.}
        albums: {type: array, items: {type: string}, description: The IDs of its albums. Only present when a single photo is requested.}
    PhotoFile:
      type: object
      description: The file to show. Absent if only a sidecar was imported.
      required: [id, type, bytes]
      properties:
        id: {type: string, description: Its ID for `/api/media`.}
        type: {type: string, description: MIME type.}
        bytes: {type: integer, format: int64}
        width: {type: integer, description: 'Pixels as stored, before rotation.'}
        rotated: {type: boolean, description: Present if it is shown with its width and height swapped.}
        height: {type: integer}
        seconds: {type: number}
    MostPlayed:
      type: array
      items:
        type: object
        required: [name, plays, seconds]
        properties:
          name: {type: string}
          artist: {type: string, description: The artist of a track.}
          plays: {type: integer}
          seconds: {type: integer}
    Entry:
      type: object
      required: [id, kind, start, sources]
      properties:
        id: {type: string}
        kind: {$ref: '#/components/schemas/Kind'}
        start: {type: integer, format: int64, description: Unix milliseconds.}
        end: {type: integer, format: int64, description: Absent if the entry has no duration.}
        cancelled: {type: boolean, description: Present if an appointment or task was cancelled.}
        wholeDay: {type: boolean, description: Whether this is an all-day entry.}
        zone: {type: string, description: 'The entry''s time zone, if known: an IANA name, or an offset such as `+02:00`.'}
        title: {type: string}
        text: {type: string, description: The first 300 characters.}
        person: {type: string, description: 'The author, or the first participant.'}
        conversation: {type: string, format: uuid, description: The conversation of a chat message or call.}
        service: {type: string, description: 'The service of a chat message or call, such as `instagram`.'}
        medium: {type: string, enum: [music, podcast, audiobook, video], description: What a play is of. YouTube's videos have none.}
        artist: {type: string, description: The artist of a play.}
        profile: {type: string, description: The Netflix profile that played it.}
        preview: {type: boolean, description: Whether a play is a trailer or other supplement.}
        session: {type: string, description: 'In a list, the ID of the first listed play of its listening session.'}
        at: {type: array, items: {type: number}, minItems: 2, maxItems: 2, description: 'Longitude and latitude, WGS 84.'}
        inferredAt: {type: array, items: {type: number}, minItems: 2, maxItems: 2, description: Where the user was when a photo without a position was taken.}
        payment: {$ref: '#/components/schemas/PaymentAmount'}
        order: {$ref: '#/components/schemas/OrderDetails'}
        file: {$ref: '#/components/schemas/PhotoFile'}
        distanceMeters: {type: number}
        movingSeconds: {type: number}
        energyKcal: {type: number}
        averageHeartRate: {type: number}
        ascentMeters: {type: number}
        sport: {type: string, enum: [run, ride, walk, swim, ski, row, other], description: Only in the list of workouts.}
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
      required: [start, end, mode, distance_m, points, why, sources, path, seconds]
      properties:
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        mode: {$ref: '#/components/schemas/Mode'}
        distance_m: {type: integer, description: 'Distance in metres, slightly more than the straight lines between the points.'}
        path: {type: array, description: 'Coordinates along the route, longitude first.', items: {type: array, items: {type: number}, minItems: 2, maxItems: 2}}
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
    Mode: {type: string, enum: [walk, run, cycle, car, bus, train, ferry, plane]}
    MoveEnd:
      type: object
      required: [name, lon, lat, town]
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
        - {"moves": [{"start": "2019-05-07T06:40:00Z", "end": "2019-05-07T07:05:00Z", "mode": "train", "distance_m": 10400, "path": [[12.4921, 55.6867], [12.6508, 55.6297]], "seconds": [0, 1500], "points": 9, "why": "derived from 9 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}], "generation": 7}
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
        - {"diary": [{"date": "2019-05-07", "start": "2019-05-06T22:00:00Z", "end": "2019-05-07T22:00:00Z", "zone": "Europe/Copenhagen", "stays": [{"start": "2019-05-06T17:20:00Z", "end": "2019-05-07T06:40:00Z", "lon": 12.4921, "lat": 55.6867, "place": {"id": "2n9c3k1ab", "name": "Home in Vanløse"}, "town": "Vanløse", "country": "Denmark", "country_code": "DK", "hue": 0, "zone": "Europe/Copenhagen", "points": 41, "why": "derived from 41 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}], "moves": [{"start": "2019-05-07T06:40:00Z", "end": "2019-05-07T07:05:00Z", "mode": "train", "distance_m": 10400, "path": [[12.4921, 55.6867], [12.6508, 55.6297]], "seconds": [0, 1500], "points": 9, "why": "derived from 9 points", "sources": ["google.records"], "recorded_by": {"source": "google.records", "device": "00ff00ff00ff00ff"}}], "gaps": []}], "generation": 7}
      required: [diary, generation]
      properties:
        diary:
          type: array
          items:
            type: object
            required: [date, start, end, zone, stays, moves, gaps]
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
              name: {type: string, description: 'Your title for the trip, if it has one.'}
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
              description: Towns where you lived, spent a night or were last seen. Those with `from_photos` are known only from photos.
              items: {type: object, required: [name, country, hue, lon, lat], properties: {name: {type: string}, country: {type: string, description: ISO 3166-1 alpha-2}, hue: {$ref: '#/components/schemas/Hue'}, lon: {type: number}, lat: {type: number}, from_photos: {type: boolean}}}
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
            transit:
              type: array
              description: Ranges of days whose night was spent travelling, in the same form. `nights` has the next town for them.
              items: {$ref: '#/components/schemas/Pair'}
            other_days:
              type: array
              description: Ranges of days that are known only from other records than stays and moves, in the same form.
              items: {$ref: '#/components/schemas/Pair'}
            km: {type: array, description: Kilometres travelled on each day., items: {type: number}}
            homes:
              type: array
              items: {type: object, required: [from, to, town], properties: {from: {type: string, format: date}, to: {type: string, format: date}, town: {type: integer}, lon: {type: number}, lat: {type: number}, place: {type: string, description: The ID from `/api/places`.}}}
            homeCandidates:
              type: array
              description: The places that were detected as homes, however briefly and even if dismissed. Each has a privacy zone.
              items: {type: object, required: [place], properties: {place: {type: string}}}
            trips:
              type: array
              items: {type: object, required: [from, to, nights, stops], properties: {name: {type: string, description: 'Your title for the trip, if it has one.'}, from: {type: string, format: date}, to: {type: string, format: date}, nights: {type: integer}, stops: {type: array, description: Town and number of nights., items: {$ref: '#/components/schemas/Pair'}}}}
            countries:
              type: array
              description: 'For each country, its ranges of days: the index of the first day and the number of days.'
              items: {type: object, required: [code, days], properties: {code: {type: string}, days: {type: array, items: {$ref: '#/components/schemas/Pair'}}}}
            years: {type: array, items: {$ref: '#/components/schemas/Year'}}
            bounds: {type: array, description: 'West, south, east and north of all stays and moves.', items: {type: number}, minItems: 4, maxItems: 4}
    Years:
      type: object
      examples:
        - {"years": [{"year": 2019, "days": 365, "distance_m": {"walk": 1200000}, "minutes": {"walk": 15000}, "nights_away": 8, "trips": 1, "countries": ["Denmark", "Germany"], "towns": 12, "places": 62, "best": [{"kind": "walked", "date": "2019-07-11", "town": "Leipzig", "value": 21400}]}], "generation": 7}
      required: [years, generation]
      properties:
        years:
          type: array
          items: {$ref: '#/components/schemas/Year'}
        next: {$ref: '#/components/schemas/Next'}
        generation: {$ref: '#/components/schemas/WorkedOut'}
    Year:
      type: object
      required: [year, days, distance_m, minutes, nights_away, trips, countries, towns, places, best]
      properties:
        year: {type: integer}
        days: {type: integer, description: Number of days with data.}
        distance_m: {type: object, description: Metres by travel mode., additionalProperties: {type: integer}}
        minutes: {type: object, description: Minutes by travel mode., additionalProperties: {type: integer}}
        nights_away: {type: integer}
        trips: {type: integer}
        countries: {type: array, items: {type: string}}
        towns: {type: integer}
        places: {type: integer}
        best: {type: array, items: {$ref: '#/components/schemas/BestDay'}}
    Place:
      type: object
      required: [id, name, named, lon, lat, town, country, country_code, hue, visits, minutes, first, last]
      properties:
        id: {type: string}
        name: {type: string}
        named: {type: boolean, description: Whether the name comes from you or from a source.}
        street: {type: string, description: 'The nearest named street within 100 m, if the street map has given one.'}
        category: {type: string, description: 'From your `name-place` correction, such as `restaurant`.'}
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
    StreetLabels:
      type: object
      required: [unnamed, labelled, pending, hasFiles, tileServer, allowed, problem]
      properties:
        unnamed: {type: integer, description: The number of places without a name.}
        labelled: {type: integer, description: How many of them have a street.}
        pending: {type: integer, description: How many are still to be looked up.}
        hasFiles: {type: boolean, description: Whether a map file with zoom 14 or higher is installed.}
        tileServer: {type: [string, 'null'], description: 'The host of the tile server, if it has vector tiles.'}
        allowed: {type: boolean, description: Whether you have allowed lookups on it.}
        problem: {type: [string, 'null'], description: Why the last lookup failed.}
    NameSuggestions:
      type: object
      required: [appointments, venues, hasMap, problem]
      properties:
        appointments:
          type: array
          description: Up to three locations of appointments during the latest 100 visits, the most frequent first.
          items:
            type: object
            required: [name, visits]
            properties:
              name: {type: string}
              visits: {type: integer}
        venues:
          type: array
          description: Up to ten venues within 250 m, the nearest first.
          items:
            type: object
            required: [name, category, metres]
            properties:
              name: {type: string}
              category: {type: string, description: 'An OpenStreetMap tag value, or empty.'}
              metres: {type: integer}
        hasMap: {type: boolean, description: Whether a street map covers the place.}
        problem: {type: [string, 'null'], description: Why the map could not be read.}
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
            allOf: [{$ref: '#/components/schemas/NoteAnchor'}]
            required: [id, made, text]
            properties:
              id: {type: string, format: uuid, description: The correction that wrote this version.}
              made: {type: string, format: date-time}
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
    NoteAnchor:
      description: What a note is attached to.
      oneOf:
        - required: [subject, date]
          properties: {subject: {type: string, enum: [day]}, date: {type: string, format: date}}
        - required: [subject, lon, lat]
          properties: {subject: {type: string, enum: [place]}, lon: {type: number}, lat: {type: number}}
        - required: [subject, first_day, last_day]
          properties: {subject: {type: string, enum: [trip]}, first_day: {type: string, format: date}, last_day: {type: string, format: date}}
    SimilarMoves:
      type: object
      examples:
        - {"moves": [{"start": "2019-10-13T08:30:00Z", "end": "2019-10-13T09:00:00Z", "metres": 2127, "town": "Kamakura", "zone": "Asia/Tokyo"}], "total": 1, "generation": 7}
      required: [moves, total, generation]
      properties:
        moves:
          type: array
          items:
            type: object
            required: [start, end, metres, town, zone]
            properties:
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              metres: {type: integer}
              town: {type: string, description: The town at the start.}
              zone: {type: string, description: The time zone at the start.}
        total: {type: integer, description: 'The number of similar moves, including those beyond `limit`.'}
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

        - `name-place`: `lon`, `lat`, `name`, and optionally `category`. The latest one sets both.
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
        - `choose-plays`: `profiles`, and optionally `previews`. The latest one applies.
        - `disable-mode`: a `mode` other than `walk`.
        - `set-note`: `text` and a `subject`, which is `day` with `date`, `place` with `lon` and `lat`, or `trip` with
          `first_day` and `last_day`.
        - `retime-photo`: `photo`, `local_time`.
        - `move-photo`: `photo`, `lon`, `lat`. It is refused with `photo-in-deleted-period` if the photo is in one.
        - `mark-favourite`, `unmark-favourite`: `photos`.
        - `create-album`: a `name`, and a new random UUID in lower case as `album`, which later corrections of the same
          request may use. It is refused with `album-exists` if the ID is in use.
        - `add-to-album` and `remove-from-album` take `album` and `photos`, `rename-album` takes `album` and `name`, and
          `delete-album` takes `album`. They also apply to imported albums, and can be refused with `album-unknown`.
        - `name-document` takes `document` and `name`, and `date-document` takes `document` and `date`. An empty string
          removes the title or date that was set. They apply to all files with the same bytes, and can be refused with
          `document-unknown`.
        - `link-person`, `unlink-person`: `person`, `other`. They say whether both are the same person, and later ones
          override earlier ones. Linking two contacts merges them. Only `person` can be `me`.
        - `link-payment`: `payment` and `link`. A `refund` takes the refunded payment as `other`, a `receipt` an order,
          booking or email, and a `transfer` optionally its other half. A `place` takes `at`, a moment at which the user
          was there. `unlink-payment` takes `payment` and `link`. The latest one for each link applies. They can be
          refused with `payment-unknown` or `payment-link-invalid`.
        - `set-birthday`: the user's own `birthday`. The latest one applies, and an empty one removes the setting.
        - `set-source`: `source` from `/api/sources/coverage`, and `ended`, `interval` or both. The latest value of each
          applies. It is kept for a source that has no records yet.
        - `set-home`: `lon`, `lat`, `first_day`, and optionally `last_day`.
        - `dismiss-home`: `lon`, `lat`, and optionally `first_day` and `last_day`. It is refused with
          `home-not-detected` if the place is not a home then. Its privacy zone stays.
        - `add-trip`: `first_day`, `last_day`, and optionally `name`. It is refused with `trip-without-data` if these
          days have no stay or move.
        - `name-trip`, `merge-trips`, `dismiss-trip`: `first_day`, `last_day`. They apply to the trips in these days, and
          are refused with `trip-not-detected` if there are too few. `name-trip` takes a `name`; an empty one removes it.
        - `delete`: `start`, `end`.

        `delete` must be sent on its own. It permanently deletes all location records in the period. Photos and other
        items are kept without their location. `originals` controls what happens to uploaded files. Later imports skip
        the deleted points. Undoing a deletion does not restore them; it only allows later imports to add them again.
      examples:
        - {"kind": "name-place", "lon": 12.4921, "lat": 55.6867, "name": "Grandma"}
        - {"kind": "set-mode", "at": "2019-05-07T06:50:00Z", "mode": "bus"}
      required: [kind]
      properties:
        seen: {$ref: '#/components/schemas/Seen'}
        kind:
          type: string
          enum: [name-place, move-stay, retime-stay, merge-stays, split-stay, hide-stay, confirm-stay, carry-device, set-mode, prefer-payload, delete, add-move, exclude-points, set-note, disable-mode, retime-photo, move-photo, choose-plays, link-person, unlink-person, set-home, dismiss-home, name-trip, add-trip, merge-trips, dismiss-trip, mark-favourite, unmark-favourite, create-album, rename-album, delete-album, add-to-album, remove-from-album, name-document, date-document, set-birthday, set-source, link-payment, unlink-payment]
        person: {$ref: '#/components/schemas/PersonId'}
        other: {type: string, description: 'An ID as in `person`, or for `link-payment` that of a record.'}
        payment: {type: string, description: An ID from `/api/payments`.}
        link: {$ref: '#/components/schemas/PaymentLink'}
        profiles: {type: array, maxItems: 100, items: {type: string}, description: 'Names from `/api/viewing-profiles`; none for all.'}
        previews: {type: boolean, default: false}
        ended: {type: boolean, description: Whether a source has ended.}
        interval: {type: integer, minimum: 0, maximum: 3650, description: 'The days after which new data is expected from a source, or 0 if none is.'}
        birthday: {type: string, description: 'Such as `1987-02-03`, or `--02-03` without a year.'}
        photo: {type: string, description: 'An ID from `/api/photos`. It is stored as the ID of the photo''s file, if it has one.'}
        photos: {type: array, minItems: 1, maxItems: 1000, items: {type: string}, description: IDs as in `photo`.}
        album: {type: string, description: An ID from `/api/photos/albums`.}
        document: {$ref: '#/components/schemas/DocumentId'}
        content: {type: string, readOnly: true, description: 'The hash of the document''s file, which the lake adds.'}
        local_time: {type: string, description: 'Such as `2020-01-02T03:04:05`: the time on a clock where the photo was taken.'}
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
        mode_detail:
          type: string
          description: |
            Optional for `set-mode` and `add-move`: a vehicle or activity within the mode, as in `Move`. An empty string
            means none. Without the field, a move whose mode stays the same keeps its detail.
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
        category: {type: string, pattern: '^[a-z0-9_]{0,50}$', description: 'An OpenStreetMap tag value, such as `restaurant`.'}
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
        date: {type: string, description: 'Such as `2020-01-02`. For `date-document`, it may be empty.'}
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
        What happens to uploaded files that contain deleted data. `auto` rewrites them without it, or removes those with
        nothing else. `keep` keeps all as they are, and `drop` removes all. Other files are never affected.
      enum: [auto, keep, drop]
      default: auto
    Deletion:
      type: object
      description: The result or preview of a deletion.
      examples:
        - {"observations": 60, "originals": [], "start": "2019-10-12T09:00:00Z", "end": "2019-10-12T10:00:00Z", "zone": "Asia/Tokyo", "removed": {"fix": 60}, "redacted": {"media": 1}, "removedCounts": {"point": 60}, "redactedCounts": {"photo_record": 1}, "files": [{"name": "takeout.zip", "bytes": 912345, "contents": {"mail": 40, "photos": 20, "places": 7200}, "locationOnly": false, "action": "rewrite", "converted": ["takeout.zip!/Records.json"], "losses": {}, "copiedFrom": null}]}
      required: [observations, originals, start, end, zone, removed, redacted, removedCounts, redactedCounts, files]
      properties:
        observations: {type: integer, description: 'Deleted records, counted once for each file that reported them.'}
        originals: {type: array, description: Names of the uploaded files that are removed., items: {type: string}}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        zone: {type: [string, 'null']}
        removed: {type: object, description: Distinct deleted records by kind., additionalProperties: {type: integer}}
        placeFiles: {type: array, description: The paths of up to 100 files of location sources that go whole., items: {type: string}}
        redacted: {type: object, description: Records that only lose their location., additionalProperties: {type: integer}}
        removedCounts: {$ref: '#/components/schemas/Counts'}
        redactedCounts: {$ref: '#/components/schemas/Counts'}
        files:
          type: array
          description: The imported files that contain points in the period.
          items: {$ref: '#/components/schemas/ItemFile'}
    ConnectionKind: {type: string, enum: [imap, ics, caldav, carddav]}
    ConnectionSettings:
      type: object
      required: [kind]
      properties:
        id: {type: string, format: uuid, description: Only for a test. The connection whose secrets are used if none are given.}
        seen: {$ref: '#/components/schemas/Seen'}
        kind: {$ref: '#/components/schemas/ConnectionKind'}
        name: {type: string, maxLength: 100, description: The default is the user or the host.}
        address:
          type: string
          description: |
            A host name, which implies TLS, or a URL with imaps, imap (STARTTLS), https, http or webcal. The address of
            an ICS file is a secret. If it is empty, an existing connection keeps its own.
        user: {type: string}
        password: {type: string, description: 'If it is empty, an existing connection keeps its own, unless the way to its server changes.'}
        allowUnencrypted: {type: boolean, default: false, description: Whether secrets may be sent without TLS.}
        certificate: {type: string, description: PEM certificates that are trusted instead of the public authorities.}
        folders: {type: array, items: {type: string}, description: 'IDs from a test. Without any, the default folders are synced.'}
        since: {type: [string, 'null'], format: date, description: The first day of the emails that are fetched.}
        oauth: {$ref: '#/components/schemas/OAuthClient'}
        ticket: {type: string, description: 'From a sign-in, in place of a password. Without it, an existing connection keeps its tokens, unless the way to its server changes.'}
    OAuthClient:
      type: [object, 'null']
      description: Your own registration with Microsoft, by which a mailbox is opened with OAuth instead of a password.
      required: [clientId]
      properties:
        clientId: {type: string}
        tenant: {type: string, default: common, description: 'The name or ID of a directory, or the whole address of an authority.'}
    ConnectionSignIn:
      type: object
      required: [ticket, done, address, code, interval]
      properties:
        ticket: {type: string, description: The encrypted state of the sign-in. Treat it as a secret.}
        done: {type: boolean}
        address: {type: string, description: Where the user enters the code. Empty once it is done.}
        code: {type: string}
        interval: {type: integer, description: The seconds to wait before the next request.}
    ConnectionFolders:
      type: object
      required: [folders]
      properties:
        folders:
          type: array
          items:
            type: object
            required: [id, name, byDefault]
            properties:
              id: {type: string}
              name: {type: string}
              byDefault: {type: boolean, description: Whether it is synced if no folders are chosen.}
    Connection:
      type: object
      required: [id, kind, name, address, user, allowUnencrypted, certificate, folders, since, state, progress, synced, next, problem, imports, counts, expectedEnd, oauth]
      properties:
        id: {type: string, format: uuid}
        kind: {$ref: '#/components/schemas/ConnectionKind'}
        name: {type: string}
        address: {type: string, description: 'Of an ICS file, only the scheme and the host.'}
        user: {type: string}
        allowUnencrypted: {type: boolean}
        certificate: {type: string}
        folders: {type: array, items: {type: string}}
        since: {type: [string, 'null'], format: date}
        state:
          type: string
          description: '`waiting`: the sync has fetched what Gmail allows in a day, and continues at `next`.'
          enum: [syncing, synced, waiting, failed, paused, removing, removed]
        progress:
          type: [object, 'null']
          description: How many of the new records in a folder have been fetched.
          required: [folder, done, total]
          properties:
            folder: {type: string}
            done: {type: integer}
            total: {type: integer}
        synced: {type: [string, 'null'], format: date-time, description: When a sync last succeeded.}
        next: {type: [string, 'null'], format: date-time, description: When the next sync is due. Null while the connection waits for its user.}
        problem:
          type: [object, 'null']
          description: Why the last sync failed, or else which items the connection's imports have set aside.
          required: [code, detail]
          properties:
            code: {type: string, description: 'A code of a failed test, `sync-not-stored`, or `sign-in-failed` or `limit-reached`, which are tried again hours later. With `set-aside`, the sync has not failed.'}
            detail: {type: string}
        imports: {type: integer, description: How many of its imports are neither undone nor replaced.}
        counts:
          type: array
          description: How complete each folder was at the end of the last sync. Empty if that did not get so far.
          items: {$ref: '#/components/schemas/FolderCount'}
        expectedEnd: {type: [string, 'null'], format: date-time, description: When a sync that is spread over several days will probably be complete.}
        oauth: {$ref: '#/components/schemas/OAuthClient'}
    FolderCount:
      type: object
      required: [folder, total, fetched, leftOut, missing, mayHideOlder]
      properties:
        folder: {type: string}
        total: {type: integer, description: How many records the server counts.}
        fetched: {type: integer, description: 'How many of those the lake has fetched, also if they were deleted or undone in the lake since.'}
        leftOut:
          type: array
          items:
            type: object
            required: [reason, count]
            properties:
              reason:
                type: string
                description: '`before-start`: older than `since`. `not-email`: in a calendar or a list of contacts or tasks. `other-folder`: the folder has all emails, and another one accounts for these. `not-found`: the server lists the entry, but answers 404 for it.'
                enum: [before-start, spam, trash, draft, not-email, other-folder, not-found]
              count: {type: integer}
        missing: {type: integer, description: How many are neither fetched nor left out. A connection with any is not `synced`.}
        mayHideOlder: {type: boolean, description: Whether the total is one at which providers stop showing older emails.}
    Connections:
      type: object
      required: [connections, presets]
      properties:
        connections: {type: array, items: {$ref: '#/components/schemas/Connection'}}
        presets:
          type: array
          items:
            type: object
            required: [id, name, kind, address, help, needsOauth]
            properties:
              id: {type: string, description: A provider has one ID for all kinds.}
              name: {type: string}
              kind: {$ref: '#/components/schemas/ConnectionKind'}
              address: {type: string}
              help: {type: string, description: 'The URL of the provider''s page about app passwords, or about registrations.'}
              needsOauth: {type: boolean}
    ImmichResults:
      type: object
      required: [state, subject, results]
      properties:
        state:
          type: string
          description: '`off`: the account has no server with `smartSearch` on. `skipped`: the query has no subject, or no photo that the caller may read passes its filters.'
          enum: ['off', skipped, searched]
        subject: {type: string, description: The text that was sent to Immich; empty unless it was searched.}
        indexing: {type: boolean, description: True if some photos are not indexed yet. Otherwise absent.}
        results: {type: array, items: {$ref: '#/components/schemas/SearchResult'}}
    ImmichStatus:
      type: object
      required: [state, assets]
      properties:
        state: {type: string, enum: [disconnected, syncing, synced, failed, removing]}
        assets: {type: integer, description: How many of its photos and videos the lake shows.}
        url: {type: string}
        synced: {type: string, format: date-time, description: When a sync last succeeded.}
        problem: {type: string, description: Why the last sync failed.}
        smartSearch: {type: boolean, description: Whether search queries are sent to the server. Absent without a server.}
        missingPermissions:
          type: array
          description: Optional permissions that the key lacks. Without `stack.read`, the photos of a stack appear separately. Without `asset.statistics`, every sync lists all assets.
          items: {type: string, enum: [stack.read, asset.statistics]}
    ItemSelection:
      type: object
      required: [ids]
      properties:
        ids:
          type: array
          description: IDs of entries, photos, emails, contacts, conversations or search results.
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
          description: IDs of entries, photos, emails, contacts, conversations or search results.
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
        attachments: {type: boolean, default: true, description: Whether the pictures and files of messages and notes go too.}
    AttachmentOutcome:
      type: object
      description: What became of the pictures and files of messages and notes.
      required: [deleted, kept, shared, keptIds]
      properties:
        deleted: {type: integer}
        kept: {type: integer, description: How many stay because `attachments` was false.}
        shared: {type: integer, description: How many stay because another item uses them or they may come from elsewhere.}
        keptIds: {type: array, items: {type: string}, description: The first 100 of the kept ones.}
    RemovedItem:
      type: object
      required: [id, kind, title, time, deleted, removed, conversation, trashed]
      properties:
        id: {type: string}
        kind: {type: string}
        title: {type: string, description: 'Empty for a deleted item, except in the reply to its deletion.'}
        time: {type: [string, 'null'], format: date-time}
        deleted: {type: boolean}
        conversation: {type: boolean, description: Whether it is a whole conversation.}
        trashed: {type: boolean, description: Whether its source has it in the trash.}
        removed: {type: string, format: date-time, description: When it was hidden or deleted.}
    ItemOutcome:
      type: object
      required: [items, along, files, attachments, copies]
      properties:
        along: {type: object, additionalProperties: {type: integer}, description: 'How many other items of each kind go too, such as attachments and bookings.'}
        copies:
          type: array
          description: At most 100 other documents and attachments with the same bytes as a hidden or deleted one.
          items:
            type: object
            required: [name, email, removed]
            properties:
              name: {type: string}
              email: {type: [string, 'null'], description: The subject of the email that it is attached to.}
              removed: {type: boolean, description: Whether it goes too. An attachment goes only with its email.}
        attachments: {$ref: '#/components/schemas/AttachmentOutcome'}
        items: {type: array, items: {$ref: '#/components/schemas/RemovedItem'}}
        files:
          type: array
          description: The imported files that contain the deleted items.
          items: {$ref: '#/components/schemas/ItemFile'}
    ItemFile:
      type: object
      required: [name, bytes, action, contents, locationOnly, converted, losses, copiedFrom]
      properties:
        name: {type: string}
        bytes: {type: integer}
        contents:
          type: object
          description: |
            Record counts by kind of data. `rejected` counts records that could not be imported. `unread` counts
            contained files that were not read completely, and `skipped` those with parts that the lake does not
            store. These three are lost if the file is removed.
          additionalProperties: {type: integer}
        locationOnly: {type: boolean}
        action:
          type: string
          description: |
            `rewrite` takes the deleted data out of the file in the background, and `remove` removes the file. With any
            other action, it still contains the data. `keep-folder`: some files of an uploaded folder contain it.
            `external`: the file is on your own disk.
          enum: [remove, rewrite, keep, keep-folder, external]
        converted:
          type: array
          description: The paths of the parts that a rewrite replaces by an export of their remaining records.
          items: {type: string}
        losses:
          type: object
          description: The counts `rejected`, `unread` and `skipped` of these parts, which are lost.
          additionalProperties: {type: integer}
        copiedFrom: {type: [string, 'null'], description: 'Your own file, if this is a copy of it. It is never changed.'}
    SelectionRequest:
      type: object
      description: It needs `search`, `person` or `ids`. The first two exclude each other.
      properties:
        search:
          type: object
          description: |
            The parameters `q`, `mode`, `parse`, `from`, `to`, `kind`, `person`, `place`, `like` and `zone` of
            `/api/search`. It selects the results that have all words, and never those that match only by meaning.
          additionalProperties: true
        person: {type: string, description: 'An ID or a unique name. It selects the records of the person, hidden ones too, and their cards.'}
        aliases: {type: array, items: {type: string}, description: IDs from `offers.aliases` to select with `person`.}
        mentions: {type: boolean, default: false, description: Adds the other records that have the name of `person`.}
        firstName: {type: boolean, default: false, description: Adds those that have only the first name.}
        ids: {type: array, maxItems: 10000, items: {type: string}, description: Search results to add.}
        except: {type: array, maxItems: 10000, items: {type: string}, description: Search results to leave out.}
        exceptKinds: {type: array, items: {type: string}, description: 'Kinds to leave out, as in `kinds`. Like `except`, they also stay if they belong to a selected item.'}
        partial: {type: boolean, default: false, description: 'Adds the results with only some of the words, or a similar spelling.'}
        shared: {type: boolean, default: true, description: 'Whether the emails, appointments and photos of `person` count if they also have other people.'}
        zone: {type: string, default: UTC}
    Selection:
      type: object
      required: [id, updated, total, kinds, includes, stays, indexing, action, status, done, hidden, missing]
      properties:
        id: {type: string, format: uuid}
        updated: {type: string, format: date-time}
        name: {type: string, description: 'That of the person, until something is deleted while the selection hides nothing.'}
        offers:
          type: object
          description: What else may be the person's. Only the reply that creates the selection has it.
          required: [firstName, aliases]
          properties:
            firstName: {type: string, description: Empty if the name has no first name.}
            aliases:
              type: array
              items:
                type: object
                required: [id, name, sources, items, included]
                properties:
                  id: {type: string}
                  name: {type: string}
                  sources: {type: array, items: {type: string}}
                  items: {type: integer, description: How many items it adds.}
                  included: {type: boolean}
        total: {type: integer, description: 'The number of items that go, with what the selected ones take along.'}
        kinds: {type: object, additionalProperties: {type: integer}, description: The number of each kind.}
        includes:
          type: object
          description: Counts that deserve a second look. A zero is left out.
          properties:
            partial: {type: integer, description: 'Results with only some of the words, or a similar spelling.'}
            meaning: {type: integer, description: Results from `ids` that match only by meaning.}
            shared: {type: integer, description: Records that also have other people.}
            notices: {type: integer, description: Notices of chats that would have nothing else left.}
            links: {type: integer, description: Edits that link the names and addresses of the person. A deletion removes them.}
            attachments: {type: integer, description: Files that go with their messages and notes.}
            emailFiles: {type: integer, description: 'Attachments of the selected emails. They are part of these, and not of `total`.'}
            bookings: {type: integer, description: Bookings and orders that go with their emails.}
            copies: {type: integer, description: 'Identical documents, and what other sources say about the same event.'}
            hidden: {type: integer, description: Items that are already hidden.}
            mentions: {type: integer}
            firstName: {type: integer}
        stays:
          type: object
          description: Related records that are not selected. A zero is left out.
          properties:
            partial: {type: integer}
            meaning: {type: integer}
            shared: {type: integer}
            derived: {type: integer, description: 'Places, trips and notes of the timeline.'}
            messages: {type: integer, description: The other messages and calls in the conversations of the selected ones.}
            conversations: {type: integer, description: The conversations that have these.}
            attachments: {type: integer, description: Files that other items use or that may come from elsewhere.}
            mentions: {type: integer, description: Other records that have the name of the person.}
            firstName: {type: integer, description: Those that have only the first name.}
        indexing: {type: boolean, description: 'Whether items may be missing, because the search index or some texts were behind. Hiding, deleting and exporting then fail with `selection-incomplete`.'}
        action: {type: [string, 'null'], enum: [hide, delete, restore, null], description: The latest action.}
        status: {type: string, enum: [ready, running, done, stopped, failed]}
        done: {type: integer, description: How many items the action has dealt with.}
        hidden: {type: integer, description: How many items `restore` would show again; 0 during an action.}
        missing: {type: integer, description: How many items the lake no longer had.}
        error: {type: string}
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
    SourceCoverage:
      type: object
      required: [today, sources]
      properties:
        today: {type: string, format: date}
        sources: {type: array, items: {$ref: '#/components/schemas/CoveredSource'}}
    CoveredSource:
      type: object
      required: [id, name, supply, state, refreshed, interval, due, coverage]
      properties:
        id: {type: string, description: 'Such as `google.timeline`, `mail`, or `live.` and the ID of a device.'}
        name: {type: string, description: 'In English, or the name of the device.'}
        supply: {type: string, enum: [import, connection, device], description: How its records arrive.}
        state:
          type: string
          enum: [current, due, stopped, occasional, ended]
          description: |
            `stopped` means that its records or syncs have stopped, `due` that it only needs a new export, and
            `occasional` that no new data is expected.
        refreshed: {type: [string, 'null'], format: date, description: 'When its latest export was imported, or its connection last synced.'}
        interval: {type: integer, description: 'The days after which new data is expected, or 0 if none is.'}
        due: {type: [string, 'null'], format: date, description: When the next export is due.}
        coverage:
          type: object
          required: [first, last, days, months, gaps]
          properties:
            first: {type: [string, 'null'], format: date}
            last: {type: [string, 'null'], format: date}
            days: {type: integer, description: The number of days with records.}
            months:
              type: object
              additionalProperties: {type: integer}
              description: The number of such days in each month that has any, such as `2024-03`.
            gaps:
              type: array
              description: The runs of days without records that are unusually long for this source, earliest first.
              items:
                type: object
                required: [first, last]
                properties:
                  first: {type: string, format: date}
                  last: {type: string, format: date}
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
            Whether the lake keeps the uploaded files, or copies of the archives and single files among `paths` or in a
            watched folder. If false, uploads are deleted after the import, and paths are read in place. Default: the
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
          items: {$ref: '#/components/schemas/SelectedKind'}
        zone: {$ref: '#/components/schemas/ReadZone'}
        dateOrder: {$ref: '#/components/schemas/ReadDateOrder'}
        encoding: {$ref: '#/components/schemas/ReadEncoding'}
        columns: {$ref: '#/components/schemas/ReadColumns'}
        currency: {$ref: '#/components/schemas/ReadCurrency'}
        account: {$ref: '#/components/schemas/ReadAccount'}
        decimalMark: {$ref: '#/components/schemas/ReadDecimalMark'}
    ReadColumns:
      type: string
      description: |
        Reads a table as a bank statement with these columns, such as `booked=Date;amount=Amount;text=Description`, or
        `auto`. The options of a statement are remembered for later files with the same header.
    ReadCurrency:
      type: string
      description: The ISO 4217 code for a statement that names no currency, or `auto`.
    ReadAccount:
      type: string
      description: The name or last four digits of the account, for a statement that names none, or `auto`.
    ReadDecimalMark:
      type: string
      description: 'The decimal mark of a statement''s amounts: `point`, `comma` or `auto`.'
    StatementPreview:
      type: object
      required: [columns, rows, payments, rejected, notes]
      properties:
        columns:
          type: array
          items:
            type: object
            required: [name, role]
            properties:
              name: {type: string, description: 'Its header, or its number as in `#3`.'}
              role: {type: [string, 'null'], description: Its role in the option `columns`.}
        rows:
          type: array
          items:
            type: object
            required: [counterparty, purpose, bookedOn, amount, currency, status, account]
            properties:
              counterparty: {type: string}
              purpose: {type: string}
              bookedOn: {type: string}
              amount: {type: string}
              currency: {type: string}
              status: {type: string, enum: [booked, pending]}
              account: {type: string}
        payments: {type: integer, description: How many payments the whole table would give.}
        rejected: {type: integer, description: How many of its rows would be rejected.}
        notes: {type: array, description: What the reader would assume., items: {type: string}}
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
        seen: {$ref: '#/components/schemas/Seen'}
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
        url: {type: string, description: 'The configured URL. Administrator only, because it may contain an API key.'}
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
            required: [path, without, keep, files]
            properties:
              path: {type: string}
              keep: {type: boolean, description: Whether the lake keeps copies of its files.}
              without: {type: array, items: {$ref: '#/components/schemas/SelectedKind'}}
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
        seen: {$ref: '#/components/schemas/Seen'}
        name: {type: string, minLength: 1, maxLength: 60}
        app:
          type: string
          enum: [owntracks, overland, gpslogger, traccar-client, osmand, traccar-server, home-assistant, phonetrack, ulogger, colota, dawarich, health-auto-export, health-connect-webhook, listenbrainz, api, webhook, other]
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
      required: [id, name, app, feed, own, forwards, friends, encrypted, created, keyState, lastMessage, silent, counts, gateway, speedUnit, mapping, expires, usualSilenceSeconds, position, battery]
      properties:
        id: {type: string, description: Derived from the device's initial name. Never changes.}
        mapping: {type: object, additionalProperties: {type: string}}
        feed: {type: string}
        gateway: {type: [string, 'null'], description: The device that it sends through.}
        encrypted: {type: boolean, description: Whether it has a secret.}
        created: {type: string, format: date-time}
        keyState: {type: string, enum: [valid, expired, none]}
        expires: {type: [string, 'null'], format: date-time}
        lastMessage: {type: [string, 'null'], format: date-time}
        usualSilenceSeconds: {type: [integer, 'null'], description: Median of the longest daily gap between messages over recent days.}
        otherShard:
          type: [object, 'null']
          description: >-
            The shard whose address the device last used, if that is not the account's own, as after a move. HTTP is
            forwarded from there, but MQTT is not. Change the address in the app; the key stays the same.
          required: [name, url, protocol]
          properties:
            name: {type: string}
            url: {type: [string, 'null'], description: 'Null if that shard has been removed, so nothing is forwarded.'}
            protocol: {type: string, enum: [http, mqtt]}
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
      properties:
        read: {type: integer}
        stored: {type: integer}
        duplicate: {type: integer}
        superseded: {type: integer}
        rejected: {type: integer}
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
      enum: [places, health, photos, mail, chats, posts, appointments, contacts, web, documents, devices, money, bookings]
    SelectedKind:
      type: string
      description: A kind of data, or a part of one. `music` and `films` belong to `web`, and `notes` to `documents`.
      enum: [places, health, photos, mail, chats, posts, appointments, contacts, web, documents, devices, money, bookings, music, films, notes]
    Noun:
      type: string
      description: What records are called where they are counted. `GET /api/kinds` gives the kind of data of each.
      enum: [point, photo, audio, media_file, photo_record, album, mail, chat, call, post, document, note, event, task,
        contact, workout, sleep, web, watch, music, film, app, purchase, payment, booking, install, measure, vital,
        stay, move, path, trip, saved_place, activity, check_in, travel_note, place_state, place_file, device_state, sensor, access]
    Counts:
      type: object
      description: |
        Numbers of records by `Noun`, without zeros. A `photo` is a photo or video of the gallery. It consists of any number
        of `media_file`s and of `photo_record`s, such as sidecars. Previews count both as `photo_record`.
      additionalProperties: {type: integer}
    KindsCounted:
      type: object
      required: [counts, records, placeFiles, quarantined, keptStatements]
      properties:
        keptStatements:
          type: object
          description: For `money`, the documents that look like bank statements. They are not removed.
          required: [count, files]
          properties:
            count: {type: integer}
            files:
              type: array
              description: Up to 100 of them.
              items: {type: object, required: [id, path], properties: {id: {type: string}, path: {type: string}}}
        placeFiles: {type: array, description: The paths of up to 100 files of location sources that go whole., items: {type: string}}
        quarantined: {type: integer, description: Quarantined messages of devices that are cleared.}
        counts: {$ref: '#/components/schemas/Counts'}
        records:
          type: object
          additionalProperties: {type: integer}
          description: Numbers of records by record kind, with `music` and `films` in place of `watch`. Each version counts.
    KindsRemoved:
      type: object
      required: [removed, imports]
      properties:
        removed: {type: integer, description: Number of removed records.}
        imports: {type: array, items: {type: string, format: uuid}, description: The imports that contained such data.}
        attachments: {$ref: '#/components/schemas/AttachmentOutcome'}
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
          description: The uploaded files kept for the listed imports. A file shared by several imports counts once.
          required: [files, bytes, keep]
          properties:
            files: {type: integer}
            bytes: {type: integer}
            keep: {type: boolean, description: Whether uploaded files are kept by default.}
    Ledger:
      type: object
      description: An import report. In total and for each file, read = stored + duplicate + superseded + rejected.
      required: [id, status, sample, started, finished, seconds, message, replaces, without, originals, read, stored, duplicate, superseded, rejected, counts, files]
      properties:
        id: {type: string, format: uuid}
        status: {$ref: '#/components/schemas/ImportStatus'}
        sample: {type: boolean}
        started: {type: string, format: date-time}
        finished: {type: [string, 'null'], format: date-time}
        seconds: {type: number}
        message: {type: [string, 'null']}
        replaces: {type: [string, 'null'], format: uuid, description: The earlier import whose files this one re-read.}
        automatic: {type: boolean, description: Whether it is a re-read that the lake has started by itself.}
        connection: {type: string, format: uuid, description: 'The connection that fetched the files, if one did.'}
        without:
          type: array
          description: Kinds of data that were skipped, or removed later.
          items: {$ref: '#/components/schemas/SelectedKind'}
        originals:
          type: object
          description: The uploaded and copied files that the lake keeps.
          required: [files, bytes]
          properties:
            files: {type: integer}
            bytes: {type: integer}
        inputs:
          type: array
          description: |
            The files and folders that were imported by path or URL, if any. Files are copied after the import has ended.
            One of which nothing could be read then leaves the list.
          items:
            type: object
            required: [path, state]
            properties:
              path: {type: string}
              state:
                type: string
                description: |
                  Only with `kept` does the lake have a durable, verified copy, so that the file can be deleted. `no-space`
                  is retried when the disk or quota has room, and `missing` at each start. `changed`: the file no longer
                  had the bytes that were imported.
                enum: [kept, copying, declined, no-space, missing, changed, folder]
        read: {type: integer}
        stored: {type: integer}
        duplicate: {type: integer}
        superseded: {type: integer}
        rejected: {type: integer}
        counts: {$ref: '#/components/schemas/Counts', description: 'What its files contain, whether it is new or not.'}
        gained:
          type: object
          description: What the lake had more of at its end than at its start. Absent until then, and for the imports of releases that did not count it.
          required: [counts]
          properties:
            counts: {$ref: '#/components/schemas/Counts'}
            first: {type: string, format: date-time, description: 'The time of the earliest record in the files that added any. Appointments, tasks, bookings and documents do not count.'}
            last: {type: string, format: date-time}
        possibleStatements:
          type: array
          description: The tables that may be bank statements but were not read as such, at most 50 for each archive. Present only if there are any and the import is done.
          items:
            type: object
            required: [path, columns]
            properties:
              path: {type: string}
              columns: {type: string, description: A proposal for the read option `columns`.}
        unrecognised:
          type: array
          description: The archives and folders in which most structured data became plain documents. Present only if there are any and the import is done.
          items:
            type: object
            required: [archive, bytes, structuredBytes, largest]
            properties:
              archive: {type: string}
              bytes: {type: integer, description: The unpacked size of the structured data that was not understood.}
              structuredBytes: {type: integer, description: That of all its structured data.}
              largest:
                type: array
                description: Up to five of these files, the largest first.
                items:
                  type: object
                  required: [path, bytes]
                  properties:
                    path: {type: string}
                    bytes: {type: integer}
        declared:
          type: array
          description: The counts that the archives themselves give, beside the elements found in their files. Present only if there are any and the import is done.
          items:
            type: object
            required: [format, element, declared, found]
            properties:
              format: {type: string}
              element: {type: string}
              declared: {type: integer}
              found: {type: integer}
        files: {type: array, items: {$ref: '#/components/schemas/FileLine'}}
    FileLine:
      type: object
      required: [path, format, status, read, stored, duplicate, superseded, rejected, rejects, elements, observations, counts, partial, message, bytes, readAgain, fewer]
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
        counts: {$ref: '#/components/schemas/Counts'}
        partial: {type: boolean}
        message: {type: [string, 'null'], description: 'Why the file failed or was only partly read, and any assumptions made.'}
        bytes: {type: integer}
        masked:
          type: [integer, 'null']
          description: Number of masked secrets, or null if they were not counted.
        options:
          type: object
          description: The read options that apply to this format (such as `zone` or `columns`), each with its value or `auto`.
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
      required: [files, imports, finished, unconfirmed, keysWait]
      properties:
        files: {type: integer, description: Number of files that may yield more data.}
        finished: {type: integer, description: Number of imports that this version has re-read by itself.}
        unconfirmed:
          type: array
          items: {type: string, format: uuid}
          description: The imports for which a newer reader has found fewer records. `acceptFewer` confirms that result.
        keysWait: {type: boolean, description: Whether API keys get `data-being-corrected`.}
        imports:
          type: array
          items:
            type: object
            required: [id, paths, available, missing, awaited, automatic]
            properties:
              id: {type: string, format: uuid}
              paths: {type: array, items: {type: string}}
              available: {type: boolean, description: Whether all original files are still available.}
              missing: {type: array, items: {type: string}, description: Names of the missing original files.}
              awaited: {type: array, items: {type: string}, description: The imported paths at which some of them may return.}
              automatic: {type: boolean, description: 'Whether the lake is re-reading it by itself, or is going to.'}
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
        seen: {$ref: '#/components/schemas/Seen'}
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
              source: {type: string, enum: [moves, invalidated, habit, restart, pages]}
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
        connection: {type: string, format: uuid, description: 'The connection that fetched the files, if one did.'}
        automatic: {type: boolean, description: Whether it is a re-read that the lake has started by itself.}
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
      required: [id, name, kinds, created, last_used, expires, expired]
      properties:
        id: {type: string, format: uuid}
        name: {type: string}
        kinds: {type: array, items: {$ref: '#/components/schemas/DataKind'}}
        created: {type: string, format: date-time}
        last_used: {type: [string, 'null'], format: date-time, description: Accurate to a minute.}
        expires: {type: [string, 'null'], format: date-time, description: Null if the key never expires.}
        expired: {type: boolean, description: An expired key gets 401 with the code `api-key-expired`.}
        key: {type: string, description: 'The secret, shown once.'}
    NewApiKey:
      allOf: [{$ref: '#/components/schemas/ApiKey'}]
      required: [key]
    OidcStatus:
      type: object
      required: [provider]
      properties:
        provider:
          type: [object, 'null']
          description: Null if none is configured, or if the lake is open.
          required: [name]
          properties:
            name: {type: string}
    OidcStart:
      type: object
      required: [secret]
      properties:
        secret: {type: string, minLength: 43, maxLength: 128, description: 'Random base64url text, new for each flow. The state, nonce and PKCE verifier are derived from it.'}
    OidcRedirect:
      type: object
      required: [url]
      properties:
        url: {type: string}
    OidcCallback:
      type: object
      required: [secret, state, code]
      properties:
        secret: {type: string, minLength: 43, maxLength: 128, description: The secret that started the flow.}
        state: {type: string, description: As returned by the provider.}
        code: {type: string, description: As returned by the provider.}
    OidcSession:
      type: object
      required: [secret]
      properties:
        secret: {type: string, description: The bearer token of the session.}
    OidcIdentity:
      type: object
      required: [id, issuer, subject, label, linked, last_used]
      properties:
        id: {type: string, format: uuid}
        issuer: {type: string}
        subject: {type: string}
        label: {type: string, description: 'A user name or email address, only for display. May be empty.'}
        linked: {type: string, format: date-time}
        last_used: {type: [string, 'null'], format: date-time}
    OidcIdentities:
      type: object
      required: [identities]
      properties:
        identities: {type: array, items: {$ref: '#/components/schemas/OidcIdentity'}}
    AuditCategory: {type: string, enum: [sign-ins, failures, access, exports, deletions, administration, llm]}
    AuditEntry:
      type: object
      required: [id, time, action, category, actor, address, browser, subject, member, count]
      properties:
        id: {type: string, format: uuid}
        time: {type: string, format: date-time}
        action: {type: string, description: 'What happened, such as `sign-in-failed`. Later versions may add actions.'}
        category: {$ref: '#/components/schemas/AuditCategory'}
        actor: {type: string, enum: [member, administrator, command-line, unknown]}
        address: {type: [string, 'null']}
        browser: {type: [string, 'null']}
        subject: {type: [string, 'null'], description: 'A short detail, such as the name of a key or the method of a sign-in.'}
        member:
          type: [object, 'null']
          description: In the administrator's log, the member who was affected.
          required: [id, name]
          properties:
            id: {type: integer}
            name: {type: [string, 'null'], description: Null once the account is deleted.}
        count: {type: integer, description: The number of identical events. `time` is that of the first.}
    AuditEntries:
      type: object
      required: [entries, next]
      properties:
        entries: {type: array, items: {$ref: '#/components/schemas/AuditEntry'}}
        next: {type: [string, 'null'], description: Null on the last page.}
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
        cancelled: {type: boolean, description: Present if an appointment or task was cancelled.}
        match: {type: string, enum: [words, meaning, both, filter]}
        partial: {type: boolean, description: 'Present if it lacks a word, or has only a longer word or a similar spelling.'}
        person: {type: string, description: 'The first person, such as the sender.'}
        town: {type: string, description: 'Where you were at the time, or where the place is.'}
        country: {type: string, description: ISO 3166-1 alpha-2.}
        document: {$ref: '#/components/schemas/FoundDocument'}
        place_id: {type: string, description: 'The ID in `/api/places` of a derived place, or of the place of a note.'}
        payment: {$ref: '#/components/schemas/PaymentAmount'}
        order: {$ref: '#/components/schemas/OrderDetails'}
    Quote:
      type: object
      description: A passage that fits a question. It need not answer it.
      required: [id, date, text, highlights, kind, source, title]
      properties:
        id: {type: string, description: The ID of its record as a search result.}
        date: {type: [string, 'null'], format: date, description: The local day of the record.}
        text: {type: string, maxLength: 300, description: 'A verbatim part of the record''s text, with single spaces for all white space.'}
        highlights: {$ref: '#/components/schemas/Highlights'}
        kind: {type: string, description: '`message`, `document`, `note` or `chat`.'}
        source: {type: string, description: '`lake` for your own note.'}
        title: {type: string, description: 'The title of the record, or empty.'}
        person: {type: string, description: 'The first person, such as the sender.'}
        document: {$ref: '#/components/schemas/FoundDocument'}
    FoundDocument:
      type: object
      description: Present if the excerpt comes from the text of a document or of an email's attachment.
      required: [id, name]
      properties:
        id: {$ref: '#/components/schemas/DocumentId'}
        name: {type: string}
        page: {type: integer, minimum: 1, description: Absent if the file has no pages.}
    SearchResults:
      type: object
      required: [results, next, mode, total, counts, text, filters, corrections, indexing]
      properties:
        answer: {$ref: '#/components/schemas/HistoryAnswer'}
        unanswered: {$ref: '#/components/schemas/Unanswered'}
        quotes: {type: array, maxItems: 3, items: {$ref: '#/components/schemas/Quote'}, description: 'The passages for a question without an answer, the best first. Absent if there are none.'}
        answer_problem:
          type: object
          description: Why `q` has neither an answer nor another reason, or why its quotes are missing.
          required: [code, detail]
          properties:
            code: {type: string, description: '`late` if the time was up or the database too slow; ask again with `wait`. `indexing` if a question may have names that are not indexed yet. Otherwise the code of a `Problem`.'}
            detail: {type: string}
        scans_pending: {$ref: '#/components/schemas/ScansPending'}
        corrected_question: {type: string, description: 'The question as it was read, if it had typos. They are also in `corrections`.'}
        not_understood:
          type: object
          description: Why a question about your history was declined.
          required: [words]
          properties:
            words: {type: array, items: {type: string}, description: 'The words that are unknown, or do not go with the others. Empty if no single words are to blame.'}
            suggestion: {type: string, description: The nearest question that has an answer.}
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
              type: {type: string, enum: [time, kind, person, place, subject, label, has, not-subject, not-label, not-has, service, not-service, trip]}
              value: {type: string, description: 'For a time, the first and last day, such as `2019-01-01/2019-12-31`, with `..` for an open end. Several kinds are separated by commas, as are the periods of the trips that have a name.'}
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
        unknown_operators: {type: array, items: {type: string}, description: 'Words such as `is:unread` that were searched as text. Absent if there are none.'}
        notice: {type: string, description: 'Why the requested mode could not be used, or only in part.'}
        photo_notice: {type: string, description: Why some or all photos were not searched by what they show.}
        indexing: {type: boolean, description: 'Whether some data is not in the word index yet, or the text of a file that could match is still to come.'}
    HistoryQuery:
      type: object
      description: A structured question. Its fields are the parameters of `/api/answers`.
      required: [operation, subject]
      properties:
        operation: {type: string, enum: [at, first, last, count, total, average, largest, rank, list, smallest, compare, next]}
        subject: {type: string, enum: [visits, days, countries, trips, moves, contact, workouts, steps, sleep, plays, photos, watches, events, posts, searches, pages, notes, health, homes, encounters, birthdays, spending, purchases]}
        measure: {type: string, enum: [count, distance, duration, days, nights, value, heart_rate, energy, elevation, amount]}
        by: {type: string, enum: [day, week, month, year, weekday, place, town, country, person, artist, track, mode, sport, hour, title]}
        from: {type: string, format: date}
        to: {type: string, format: date}
        time: {type: string}
        place: {type: string}
        place_id: {type: string}
        person: {type: string}
        person_id: {type: string}
        channel: {type: string, enum: [email, chat, call, written]}
        service: {type: string, enum: [whatsapp, telegram, sms, imessage, netflix, youtube, spotify, x, facebook, instagram, chrome, firefox, safari]}
        direction: {type: string, enum: [sent, received, to, from]}
        mode: {type: string, enum: [walk, run, cycle, car, bus, train, ferry, plane]}
        sport: {type: string, enum: [run, ride, walk, swim, ski, row, other, hike, yoga, strength]}
        artist: {type: string}
        track: {type: string}
        weekdays: {type: array, items: {type: string, enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday]}}
        kind: {type: string}
        title: {type: string}
        shows: {type: string}
        currency: {type: string}
        hours: {type: string}
        min: {type: number}
        max: {type: number}
        bounded: {type: string, enum: [count, distance, duration, days, nights, value, heart_rate, energy, elevation, amount]}
        without: {type: boolean}
        related:
          type: object
          description: The question that finds the anchors, which has neither `related` nor `sides`. As a parameter, it is JSON.
          additionalProperties: true
        relation: {type: string, enum: [during, same-day, before, after, since]}
        related_days: {type: string}
        related_unique: {type: boolean}
        related_start: {type: string, format: date-time}
        sides:
          type: array
          description: For `compare`, the fields in which each side differs from this question. As a parameter, it is JSON.
          items: {type: object, additionalProperties: true}
    LanguageModelSettings:
      type: object
      required: [url, model]
      additionalProperties: false
      properties:
        url: {type: string, maxLength: 500, description: 'The address before `/chat/completions`. A public host needs `https`.'}
        model: {type: string, minLength: 1, maxLength: 200}
        key: {type: string, maxLength: 2000, description: 'If it is left out, the saved key is used while the address is the same. An empty string means no key.'}
        contextTokens: {type: integer, minimum: 8192, maximum: 1000000, default: 8192, description: The size of the model's context. A larger one allows longer results.}
        seen: {$ref: '#/components/schemas/Seen'}
    LanguageModel:
      type: object
      required: [url, model, location, contextTokens, key]
      properties:
        url: {type: string}
        model: {type: string}
        location:
          type: string
          enum: [machine, network, internet]
          description: Where the address is, which the lake enforces. It is the lake's own machine, a private network, or anywhere. The server may pass requests on.
        contextTokens: {type: integer}
        key: {type: string, enum: [none, saved, missing], description: 'It is `missing` if it cannot be decrypted, as after a restore on another machine.'}
    AskStatus:
      type: object
      required: [model, kinds, consentExpired]
      properties:
        model:
          description: Null until the administrator names one.
          oneOf: [{$ref: '#/components/schemas/LanguageModel'}, {type: 'null'}]
        kinds: {type: array, items: {$ref: '#/components/schemas/DataKind'}, description: What this model may read. It is empty without your consent.}
        consentExpired: {type: boolean, description: Whether you had consented to another address or model.}
    LanguageModelTest:
      type: object
      required: [passed, millis]
      properties:
        passed: {type: boolean}
        millis: {type: integer}
        code: {type: string, description: 'If it has failed: a code of `POST /api/ask`, `llm-tool-not-called` or `llm-result-not-used`.'}
        advice: {type: string, description: 'What went wrong, and what to do.'}
    AskStep:
      type: object
      description: One tool call of the model. For `answer_question`, it has the lake's own `answer` or `unanswered`.
      required: [number, tool, arguments, state]
      properties:
        number: {type: integer, description: From 1.}
        tool: {type: string, description: 'The name of an MCP tool, or `unknown`.'}
        arguments: {type: object, additionalProperties: true}
        state: {type: string, enum: [running, done, failed]}
        error: {type: string, description: What the model was told about a failed call.}
        shortened: {type: boolean, description: True if the model got only the start of the result.}
        answer: {$ref: '#/components/schemas/HistoryAnswer'}
        unanswered: {$ref: '#/components/schemas/Unanswered'}
    AskPart:
      type: object
      description: A piece of the model's prose, as plain text that may have line breaks.
      required: [text]
      properties:
        text: {type: string}
        source: {type: integer, description: 'The number of the source that it cites. The text is then like `[1]`.'}
        mark:
          type: string
          enum: [number, date, citation, link]
          description: No tool returned this number, date or citation, or the text stands for a link that was removed.
    AskSource:
      type: object
      required: [number, type, id, title]
      properties:
        number: {type: integer, description: From 1.}
        type: {type: string, enum: [record, place, person, trip], description: 'A record has the ID of `/api/search/record`, and a trip has its first day as ID.'}
        id: {type: string}
        kind: {type: string, description: 'The kind of a record, if the tool has named it.'}
        title: {type: string, description: It may be empty.}
        date: {type: string, format: date}
    AskReply:
      type: object
      required: [model, text, parts, sources, declined, steps, usage]
      properties:
        model: {type: string}
        text: {type: string, description: The texts of all parts.}
        parts: {type: array, items: {$ref: '#/components/schemas/AskPart'}}
        sources: {type: array, items: {$ref: '#/components/schemas/AskSource'}, description: The records that are cited.}
        declined: {type: boolean, description: Whether the model says that the data has no answer. The text may then be empty.}
        limit: {type: string, enum: [calls, tokens, length], description: 'The limit that ended the search early, or cut off the text.'}
        steps: {type: array, items: {$ref: '#/components/schemas/AskStep'}}
        usage:
          type: object
          description: The tokens are the server's counts, or estimates if it sends none.
          required: [requests, inputTokens, outputTokens]
          properties:
            requests: {type: integer}
            inputTokens: {type: integer}
            outputTokens: {type: integer}
    AskEvent:
      description: A `step` is sent when it begins and when it ends. Each `draft` replaces the one before, and a `step` discards it.
      oneOf:
        - type: object
          required: [type, step]
          properties:
            type: {const: step}
            step: {$ref: '#/components/schemas/AskStep'}
        - type: object
          required: [type, parts]
          properties:
            type: {const: draft}
            parts: {type: array, items: {$ref: '#/components/schemas/AskPart'}}
        - type: object
          required: [type, seconds]
          properties:
            type: {const: waiting}
            seconds: {type: integer, description: 'The server is busy, and is asked again after this time.'}
        - type: object
          required: [type, reply]
          properties:
            type: {const: reply}
            reply: {$ref: '#/components/schemas/AskReply'}
        - type: object
          required: [type, code, detail]
          properties:
            type: {const: error}
            code: {type: string}
            detail: {type: string}
    AnswerOutcome:
      type: object
      description: It has either `answer` or `unanswered`.
      properties:
        answer: {$ref: '#/components/schemas/HistoryAnswer'}
        unanswered: {$ref: '#/components/schemas/Unanswered'}
        scans_pending: {$ref: '#/components/schemas/ScansPending'}
    ScansPending:
      type: boolean
      description: True if an answer about purchases may still change, because scans are waiting for text recognition. Otherwise absent.
    HistoryAnswer:
      type: object
      required: [interpretation, evidence, days_without_data, records_without_value]
      properties:
        interpretation: {$ref: '#/components/schemas/HistoryQuery'}
        value: {type: number, description: 'For `count`, `total`, `average`, `largest` and `smallest`; for `first`, `last` and `next` only with a measure. Money has it only for `purchases` in one currency.'}
        unit: {type: string, enum: [count, m, s, day, night, kg, bpm, ms, kcal, '%', °C, mmHg, mmol/L, W, m/s, 1/min, money], description: The unit of the value and of the values of the rows.}
        date: {type: string, format: date, description: 'The local day, for `at`, `first`, `last`, `next`, `largest` and `smallest`. A smallest group other than a day has none.'}
        name: {type: string, description: 'The place, person or title of that record, or the name of the smallest group.'}
        ties: {type: integer, description: The number of other records or groups with the winning value. Absent if there are none.}
        rows:
          type: array
          description: Groups for `rank`, the same in ascending order for `smallest`, one for each side of `compare` in their order, and otherwise records.
          items:
            anyOf:
              - {$ref: '#/components/schemas/AnswerGroupRow'}
              - {$ref: '#/components/schemas/AnswerRecordRow'}
        total_rows: {type: integer, description: 'The number of rows on all pages.'}
        approximate: {type: boolean, description: 'Only for `shows`. Say "about", and "none found" instead of zero.'}
        evidence: {type: array, items: {$ref: '#/components/schemas/AnswerEvidence'}, description: Up to ten records behind the answer.}
        anchor: {$ref: '#/components/schemas/AnswerAnchor'}
        days_without_data: {type: integer, description: 'The days of the period, between the first and last record, without location, steps or sleep.'}
        records_without_value: {type: integer, description: 'The matching records that lack the measure, such as a workout without a distance.'}
        data_from: {type: string, format: date, description: 'The first day with data, if the period begins earlier.'}
        data_to: {type: string, format: date, description: 'The last day with data, if the period and today are both later.'}
        from_photos: {type: integer, description: The days that count although only photos tell where you were. Absent if there are none.}
        amounts:
          type: array
          description: The result in each currency, if it is money. Currencies are never converted, and with several, each also has its own rows.
          items:
            type: object
            required: [currency, amount]
            properties:
              currency: {type: string}
              amount: {type: string, description: An exact decimal without a sign.}
        currency: {type: string, description: 'That of all amounts, unless there are several.'}
        sources: {type: array, items: {type: string, enum: [payments, bookings, orders, texts]}, description: 'For `spending` and `purchases`, the kinds of records that were used. `texts` are the totals in emails and documents.'}
        payments_without_place: {type: integer, description: 'For `spending` at a place or on a trip, the payments of that time that have no place and were left out.'}
    AnswerAnchor:
      type: object
      description: The records that the related query has found.
      required: [date, last_date, count]
      properties:
        name: {type: string, description: 'Their place, person or title, if they all have the same.'}
        date: {type: string, format: date, description: The first day of the first.}
        last_date: {type: string, format: date, description: The last day of the last.}
        id: {type: string, description: The ID of a single one that is a search result.}
        count: {type: integer}
    AnswerGroupRow:
      type: object
      required: [name, value]
      properties:
        name: {type: string, description: 'A name, a day, the Monday of a week, `2022-10`, a year, an hour such as `07`, or the code of a weekday, mode or sport.'}
        code: {type: string, description: The ISO code of a country.}
        id: {type: string, description: The ID of a place or person.}
        detail: {type: string, description: 'The artist of a track, the town of a place or the country of a town.'}
        value: {anyOf: [{type: integer, format: int64}, {type: number}], description: 'Only averages, energy, money and health values have decimals.'}
        amount: {type: string, description: 'The value as an exact decimal, if it is money.'}
        currency: {type: string}
        date: {type: string, format: date, description: The last day that counts towards it.}
        from_photos: {type: boolean, description: Whether any of its days is known only from photos.}
    AnswerRecordRow:
      type: object
      required: [name, start, end, zone, date]
      properties:
        name: {type: string}
        town: {type: string}
        id: {type: string, description: 'The ID of a workout, message, photo or other search result.'}
        mode: {type: string}
        sport: {type: string}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        zone: {type: string, description: The time zone at its start.}
        date: {type: string, format: date, description: The local day of its start.}
        distance_m: {type: integer, format: int64}
        value: {anyOf: [{type: integer, format: int64}, {type: number}], description: 'Its amount in the measure that the list is sorted by. Only heart rate, energy and money have decimals.'}
        amount: {type: string, description: 'What was paid for it, as an exact decimal.'}
        currency: {type: string}
        from_photos: {type: boolean, description: 'Whether any of its days is known only from photos, so that its times give no duration.'}
    AnswerEvidence:
      type: object
      required: [date]
      properties:
        date: {type: string, format: date}
        id: {type: string, description: The ID of a search result.}
        name: {type: string, description: 'Its place, person or title.'}
        from_photos: {type: boolean, description: Whether its day is known only from photos.}
    Unanswered:
      type: object
      description: A question that was understood, but has no answer.
      required: [reason, interpretation]
      properties:
        reason:
          type: string
          enum: [ambiguous, no-data, no-match, indexing, late, no-anchor]
          description: '`no-anchor` means that the related query finds no record. `late` means that the search did not wait for the answer. `/api/answers` waits longer.'
        interpretation: {$ref: '#/components/schemas/HistoryQuery'}
        candidates: {type: array, items: {$ref: '#/components/schemas/AnswerCandidate'}, description: 'Up to ten meanings of an ambiguous name, or the latest ten anchors.'}
    AnswerCandidate:
      type: object
      required: [name, interpretation]
      properties:
        name: {type: string}
        detail: {type: string, description: 'A town or address that tells a name apart, or the local time at which an anchor starts.'}
        date: {type: string, format: date, description: The first day of an anchor.}
        interpretation: {$ref: '#/components/schemas/HistoryQuery'}
    SuggestedQuestions:
      type: object
      required: [questions]
      properties:
        questions: {type: array, items: {type: string}}
    Mailbox:
      type: object
      required: [name, address]
      properties:
        name: {type: string}
        address: {type: string, description: 'In lower case; empty if there is none.'}
    MailThreadRow:
      type: object
      required: [id, time, subject, snippet, labels, hasAttachments, count, senders, ownLabels]
      properties:
        id: {type: string}
        time: {type: [string, 'null'], description: 'A UTC timestamp.'}
        subject: {type: string}
        snippet: {type: string}
        labels: {type: array, items: {type: string}}
        ownLabels: {type: array, items: {type: string}, description: The labels that the user made.}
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
      required: [id, time, subject, snippet, labels, hasAttachments, from, to, cc, bcc, ownLabels]
      properties:
        id: {type: string}
        time: {type: [string, 'null'], description: 'A UTC timestamp.'}
        subject: {type: string}
        snippet: {type: string}
        labels: {type: array, items: {type: string}}
        ownLabels: {type: array, items: {type: string}, description: The labels that the user made.}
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
      required: [labels, indexing, counts]
      properties:
        counts:
          type: array
          description: The number of emails with each label. Spam and trash count only under their own label.
          items:
            type: object
            required: [label, role, emails]
            properties:
              label: {type: string}
              role: {type: string, enum: [inbox, starred, important, sent, drafts, chat, spam, trash, state, category, own]}
              emails: {type: integer}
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
      required: [id, text, html, blockedImages, attachments, notices, unavailable, remoteImages]
      properties:
        id: {type: string}
        text: {type: string}
        html: {type: [string, 'null'], description: 'Sanitised. An inline image has the number of its part in `data-part`.'}
        blockedImages: {type: integer}
        remoteImages: {type: integer, description: The number of images whose address `images` adds.}
        attachments: {type: array, items: {$ref: '#/components/schemas/MailAttachment'}}
        notices: {type: array, items: {$ref: '#/components/schemas/MailNotice'}}
        unavailable: {description: Why the original cannot be read., oneOf: [{$ref: '#/components/schemas/MailNotice'}, {type: 'null'}]}
    ContactCard:
      type: object
      required: [id, name, text, links, source, earlierText]
      properties:
        id: {type: string}
        name: {type: string}
        text: {type: string}
        earlierText: {type: string, description: The lines that only older revisions of the card have.}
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
    LinkedContact:
      type: [object, 'null']
      description: The only contact with the phone number or email address, if there is one.
      required: [id, name]
      properties:
        id: {type: string}
        name: {type: string}
    ChatMessage:
      type: object
      required: [id, kind, time, wallClock, sender, senderContact, direction, system, text, at, locationDeleted, call, seconds, status, forwardedFrom, reactions, attachments]
      properties:
        id: {type: string}
        kind: {type: string, enum: [chat, call]}
        time: {type: string, format: date-time}
        wallClock: {type: boolean, description: 'Whether the export has no zone, so that `time` is the written time as if it were UTC.'}
        sender: {type: [string, 'null']}
        senderContact: {$ref: '#/components/schemas/LinkedContact'}
        direction: {type: [string, 'null'], enum: [in, out, null], description: Null unless the export shows it.}
        system: {type: boolean, description: Whether it is a notice of the service.}
        text: {type: string}
        at: {type: [array, 'null'], items: {type: number}, minItems: 2, maxItems: 2, description: The longitude and latitude that it shares.}
        locationDeleted: {type: boolean, description: Whether it shared a location in a period that was deleted.}
        call: {type: [string, 'null'], description: '`incoming`, `outgoing`, `missed`, `voicemail`, `rejected` or `blocked`.'}
        seconds: {type: [number, 'null'], description: The duration of a call.}
        status: {type: [string, 'null'], description: 'For example `draft`, `failed` or `unsent`.'}
        forwardedFrom: {type: [string, 'null']}
        reactions:
          type: array
          items:
            type: object
            required: [emoji]
            properties:
              emoji: {type: string}
              sender: {type: string}
              count: {type: integer}
        attachments:
          type: array
          items:
            type: object
            required: [name, type, bytes, file]
            properties:
              name: {type: [string, 'null']}
              type: {type: [string, 'null'], description: 'A MIME type, or `image`, `video`, `audio`, `sticker` or `file`.'}
              bytes: {type: [integer, 'null'], format: int64}
              document: {type: string, description: 'Its ID for `/api/documents`, if it was imported as a document. Only pages of messages look for it.'}
              file:
                type: [object, 'null']
                description: The imported photo, video or sound. Only pages of messages look for it.
                required: [id, type, width, height]
                properties:
                  id: {type: string, description: Its ID for `/api/media`.}
                  type: {type: string, description: MIME type.}
                  width: {type: [integer, 'null'], description: Pixels as displayed.}
                  height: {type: [integer, 'null']}
    ChatMessages:
      type: object
      required: [messages, earlier, later, focus]
      properties:
        messages: {type: array, items: {$ref: '#/components/schemas/ChatMessage'}}
        earlier: {type: boolean, description: Whether there are messages before the page.}
        later: {type: boolean, description: Whether there are messages after the page.}
        focus: {type: [string, 'null'], description: The message that `around` or `date` chose.}
    ChatMessageLocation:
      type: object
      required: [conversation, id]
      properties:
        conversation: {type: string, format: uuid}
        id: {type: string, description: The ID of the message in its conversation.}
    Conversation:
      type: object
      required: [id, service, title, addresses, contact, last]
      properties:
        id: {type: string, format: uuid}
        service: {type: string, description: '`whatsapp`, `messenger`, `instagram`, `sms`, `telegram`, `imessage`, `google.chat`, `google.voice` or `x`. More may be added.'}
        title: {type: string}
        addresses: {type: array, items: {type: string}, description: The phone numbers or email addresses of the other side.}
        contact: {$ref: '#/components/schemas/LinkedContact'}
        last: {$ref: '#/components/schemas/ChatMessage', description: 'Its text has at most 1,000 characters.'}
    ConversationDetails:
      allOf:
        - {$ref: '#/components/schemas/Conversation'}
        - type: object
          required: [messages, calls, first, months]
          properties:
            messages: {type: integer, format: int64}
            calls: {type: integer, format: int64}
            first: {$ref: '#/components/schemas/ChatMessage'}
            months:
              type: array
              items:
                type: object
                required: [month, count]
                properties:
                  month: {type: string, description: YYYY-MM.}
                  count: {type: integer, format: int64}
    Conversations:
      type: object
      required: [conversations, total, services]
      properties:
        conversations: {type: array, items: {$ref: '#/components/schemas/Conversation'}}
        total: {type: integer, description: The number of conversations that match.}
        services:
          type: array
          description: All services, whatever the filters.
          items:
            type: object
            required: [service, conversations]
            properties:
              service: {type: string}
              conversations: {type: integer}
    PersonId:
      type: string
      maxLength: 200
      description: |
        The ID of a contact, `me`, an email address, a phone number, or a name after its source, such as
        `whatsapp:Ida Brandt`. The source is a chat service, `photos` or `calendar`.
    PeoplePage:
      type: object
      required: [people, total, indexing]
      properties:
        people: {type: array, items: {$ref: '#/components/schemas/ListedPerson'}}
        total: {type: integer}
        indexing: {type: boolean, description: 'Whether recent changes are still missing.'}
    ListedPerson:
      type: object
      required: [id, name, addresses, hasCard, records, first, last, inPhotos]
      properties:
        id: {$ref: '#/components/schemas/PersonId'}
        name: {type: string}
        addresses: {type: array, items: {type: string}}
        hasCard: {type: boolean}
        inPhotos: {type: boolean, description: 'Whether any photo is tagged with the person.'}
        records: {type: integer}
        first: {type: [string, 'null'], format: date-time}
        last: {type: [string, 'null'], format: date-time}
    LinkedPerson:
      type: object
      required: [id, name, contacts, aliases, suggestions]
      properties:
        id: {$ref: '#/components/schemas/PersonId'}
        name: {type: string}
        contacts: {type: array, items: {$ref: '#/components/schemas/Alias'}, description: 'More than one if you have merged them.'}
        aliases: {type: array, items: {$ref: '#/components/schemas/Alias'}, description: 'Those that occur in records, the most frequent first.'}
        suggestions: {type: array, items: {$ref: '#/components/schemas/Alias'}, description: 'These do not count until you link them.'}
    Alias:
      type: object
      description: An email address, a phone number, a name in one source, or a contact.
      required: [id, type, name, sources, records, reason]
      properties:
        id: {$ref: '#/components/schemas/PersonId'}
        type: {type: string, enum: [me, contact, email, phone, name]}
        name: {type: string, description: 'The name in most of its records. It may be empty.'}
        sources: {type: array, items: {type: string}, description: '`email`, `calendar`, `photos` or chat services.'}
        records: {type: integer}
        reason:
          type: string
          enum: [self, card, name, edit, sent, frequent, first_name]
          description: |
            - `self`: it is the person's own ID, or another spelling of that number.
            - `card`: a contact card has the address or number.
            - `name`: the full name is the same.
            - `edit`: you have linked it.
            - `sent`: an export says that you have sent messages under it.
            - `frequent`: it is the most frequent address of a mailbox without labels.
            - `first_name`: only the first name is the same.
    PersonHistory:
      description: Cancelled and future appointments count as records, but not as the first or last contact.
      allOf:
        - {$ref: '#/components/schemas/LinkedPerson'}
        - type: object
          required: [records, first, last, kinds, years, trips, places, indexing]
          properties:
            birthday: {type: string, description: 'Such as `1987-02-03`, or `--02-03` without a year. It is from the cards, or for `me` from the correction `set-birthday`.'}
            records: {type: integer}
            first: {type: [string, 'null'], format: date-time}
            last: {type: [string, 'null'], format: date-time}
            kinds: {type: array, items: {$ref: '#/components/schemas/KindTotal'}}
            years: {type: array, items: {$ref: '#/components/schemas/YearTotal'}, description: 'Only years with records, ascending.'}
            trips: {type: array, items: {$ref: '#/components/schemas/PhotoTrip'}, description: 'Newest first.'}
            places: {type: array, items: {$ref: '#/components/schemas/PhotoPlace'}, description: 'The most frequent first.'}
            indexing: {type: boolean, description: 'Whether recent changes are still missing.'}
    KindTotal:
      type: object
      required: [kind, records, sent, received, first, last]
      properties:
        kind: {type: string, description: '`message`, `chat`, `call`, `event` or `media`.'}
        records: {type: integer}
        sent: {type: integer, description: 'From you to the person.'}
        received: {type: integer, description: 'From the person.'}
        first: {type: [string, 'null'], format: date-time}
        last: {type: [string, 'null'], format: date-time}
    YearTotal:
      type: object
      required: [year, kinds]
      properties:
        year: {type: integer}
        kinds: {type: object, additionalProperties: {type: integer}, description: 'The number of records by kind.'}
    PhotoTrip:
      type: object
      description: A trip with photos of a person. Both days are included.
      required: [from, to, title, photos]
      properties:
        from: {type: string, format: date}
        to: {type: string, format: date}
        title: {type: string}
        photos: {type: integer}
    PhotoPlace:
      type: object
      description: A town with photos of a person.
      required: [town, country, photos]
      properties:
        town: {type: string}
        country: {type: string, description: 'The ISO code.'}
        photos: {type: integer}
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
    Topic: {type: string, enum: [music, films, web, posts, notes, appointments, tasks, purchases, apps]}
    TopList: {type: string, enum: [artists, tracks, shows, titles, channels, sites, searches]}
    Topics:
      type: object
      required: [topics, indexing]
      properties:
        topics: {type: array, items: {$ref: '#/components/schemas/Topic'}}
        indexing: {type: boolean, description: Whether the latest changes are still missing.}
    TopicSummary:
      type: object
      required: [total, days, services, top, omitted, indexing]
      properties:
        total: {type: integer, description: Includes records without a date.}
        days: {type: object, additionalProperties: {type: integer}, description: The count for each date.}
        services: {type: object, additionalProperties: {type: integer}, description: What the total would be for each service.}
        top: {type: array, items: {$ref: '#/components/schemas/TopRow'}, description: The first 25 rows of each list.}
        omitted: {type: array, items: {$ref: '#/components/schemas/TopList'}, description: 'The lists with more than 200,000 names, which need a shorter period.'}
        indexing: {type: boolean, description: Whether the latest changes are still missing.}
    TopRow:
      type: object
      required: [list, id, name, detail, count]
      properties:
        list: {$ref: '#/components/schemas/TopList'}
        id: {type: string}
        name: {type: string}
        detail: {type: string, description: 'The artist of a track, or empty.'}
        count: {type: integer}
    TopicRecords:
      type: object
      required: [results, next, indexing]
      properties:
        results:
          type: array
          items:
            type: object
            allOf: [{$ref: '#/components/schemas/SearchResult'}]
            properties:
              local_time: {type: string, description: 'The start of an appointment as HH:mm. Absent if it lasts all day.'}
              lines: {type: array, items: {type: string}, description: 'The first eight lines of an appointment, note or task, and `…` if there are more.'}
        next: {type: [string, 'null']}
        indexing: {type: boolean, description: Whether the latest changes are still missing.}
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
        payment: {$ref: '#/components/schemas/PaymentAmount'}
        order: {$ref: '#/components/schemas/OrderDetails'}
        cancelled: {type: boolean, description: 'Present for a cancelled appointment, booking or order.'}
    OrderDetails:
      type: object
      description: What a booking or a purchase states besides its title.
      properties:
        bookingType: {type: string, description: '`flight`, `train`, `bus`, `lodging`, `event`, `restaurant`, `car` or `other`. A purchase has none.'}
        localStart: {type: string, description: 'As its sender wrote it, such as `2027-03-04T20:15`, or only a date.'}
        localEnd: {type: string}
        reference: {type: string, description: The number of the booking or order.}
        amount: {type: string, description: An exact decimal without a sign.}
        currency: {type: string, description: An ISO 4217 code.}
    PaymentAmount:
      type: object
      description: What was paid or received. Only payments have it.
      required: [amount, currency, status]
      properties:
        amount: {type: string, description: 'An exact decimal such as `-12.50`, negative if the money left the account.'}
        currency: {type: string, description: 'An ISO 4217 code, or `XXX` if the statement names none.'}
        status: {type: string, enum: [booked, pending]}
    Payment:
      type: object
      required: [id, source, bookedOn, counterparty, purpose, amount, currency, status, account, method]
      properties:
        id: {type: string, description: The ID in `/api/entries`.}
        source: {type: string}
        bookedOn: {type: string, format: date, description: The booking day as the statement has it.}
        counterparty: {type: string}
        purpose: {type: string}
        amount: {type: string, description: 'An exact decimal such as `-12.50`, negative if the money left the account.'}
        currency: {type: string, description: 'An ISO 4217 code, or `XXX` if the statement names none.'}
        status: {type: string, enum: [booked, pending]}
        account: {type: string, description: 'A masked number such as `•••6890`, or a name.'}
        method: {type: string, description: '`card`, `cash`, `transfer`, `debit`, `fee` or `other`.'}
        originalAmount: {type: string, description: Present if the payment was made in another currency.}
        originalCurrency: {type: string}
        role: {$ref: '#/components/schemas/PaymentRole'}
    PaymentRole:
      type: string
      description: What a booked payment counts as. Only expenses, less their refunds, are spending.
      enum: [expense, transfer, refund, income]
    PaymentLink:
      type: string
      enum: [transfer, refund, receipt, place]
    ExactAmount:
      type: object
      required: [amount, currency]
      properties:
        amount: {type: string, description: 'An exact decimal without a sign, such as `12.50`.'}
        currency: {type: string, description: 'An ISO 4217 code, or `XXX` for none.'}
    PaymentPlace:
      type: object
      description: It has no `id` and `name` if only the town is known, and its `town` is empty if only the country is.
      required: [town, country, countryCode]
      properties:
        id: {type: string}
        name: {type: string}
        town: {type: string}
        country: {type: string}
        countryCode: {type: string}
    Spending:
      type: object
      required: [amounts, count, withoutPlace, expenses]
      properties:
        amounts: {type: array, items: {$ref: '#/components/schemas/ExactAmount'}, description: 'One for each currency, the most used first.'}
        count: {type: integer, description: The number of expenses that were added up.}
        withoutPlace: {type: integer, description: How many expenses of these days have no place. It is 0 for a key without `places`.}
        expenses:
          type: array
          description: The latest first.
          items:
            type: object
            required: [id, date, counterparty, amount, currency]
            properties:
              id: {type: string}
              date: {type: string, format: date, description: 'The day on which it was paid, or else its booking day.'}
              counterparty: {type: string}
              amount: {type: string, description: 'Without a sign, and less its refunds.'}
              currency: {type: string}
              original: {$ref: '#/components/schemas/ExactAmount'}
              place: {$ref: '#/components/schemas/PaymentPlace'}
    LinkedPayment:
      type: object
      required: [id, date, counterparty, account, amount, currency]
      properties:
        id: {type: string}
        date: {type: string, format: date, description: Its booking day.}
        counterparty: {type: string}
        account: {type: string}
        amount: {type: string, description: Negative if the money left the account.}
        currency: {type: string}
    LinkedReceipt:
      type: object
      required: [id, kind, title]
      properties:
        id: {type: string}
        kind: {type: string, description: '`purchase`, `booking` or `message`.'}
        title: {type: string}
        reference: {type: string}
        date: {type: string, format: date, description: When it was ordered or sent.}
    PaymentLinks:
      type: object
      description: '`net` is what an expense cost after its refunds. `other` is the other half of a transfer, or the payment that a refund is for.'
      required: [role, refunds, corrected, candidates]
      properties:
        indexing: {type: boolean, description: 'True if the receipt may change, because attachments of emails are still being read. Otherwise absent.'}
        role: {$ref: '#/components/schemas/PaymentRole'}
        net: {$ref: '#/components/schemas/ExactAmount'}
        other: {$ref: '#/components/schemas/LinkedPayment'}
        refunds: {type: array, items: {$ref: '#/components/schemas/LinkedPayment'}}
        place: {$ref: '#/components/schemas/PaymentPlace'}
        receipt: {$ref: '#/components/schemas/LinkedReceipt'}
        corrected: {type: array, items: {$ref: '#/components/schemas/PaymentLink'}, description: The links that the user has set or removed.}
        candidates:
          type: object
          description: Up to 20 of each for a `link-payment` correction, the most likely first.
          required: [transfers, refunded, receipts, places]
          properties:
            transfers: {type: array, items: {$ref: '#/components/schemas/LinkedPayment'}}
            refunded: {type: array, items: {$ref: '#/components/schemas/LinkedPayment'}}
            receipts: {type: array, items: {$ref: '#/components/schemas/LinkedReceipt'}}
            places:
              type: array
              items:
                allOf:
                  - {$ref: '#/components/schemas/PaymentPlace'}
                  - type: object
                    required: [date, at]
                    properties:
                      date: {type: string, format: date}
                      at: {type: string, format: date-time}
    ListedBooking:
      type: object
      required: [id, title, bookingType, status]
      properties:
        id: {type: string}
        title: {type: string}
        bookingType: {type: string, description: '`flight`, `train`, `bus`, `lodging`, `event`, `restaurant`, `car` or `other`.'}
        status: {type: string, description: '`confirmed` or `cancelled`.'}
        date: {type: string, format: date, description: The local day on which it starts.}
        localStart: {type: string, description: 'As written, such as `2027-03-04T20:15`, or only the day.'}
        localEnd: {type: string}
        reference: {type: string}
        town: {type: string}
        price: {$ref: '#/components/schemas/ExactAmount'}
        email: {type: string, description: The ID of the email that it came from. A key needs `mail`.}
    BookingList:
      type: object
      required: [bookings, total]
      properties:
        bookings: {type: array, items: {$ref: '#/components/schemas/ListedBooking'}}
        total: {type: integer, description: The number on all pages.}
    PaymentSum:
      type: object
      description: The booked payments in one currency. Pending ones are never added up.
      required: [currency, moneyIn, moneyOut, net, count, pending]
      properties:
        currency: {type: string}
        moneyIn: {type: string, description: Zero or positive.}
        moneyOut: {type: string, description: Zero or negative.}
        net: {type: string, description: The sum of both.}
        count: {type: integer, description: The number of booked payments.}
        pending: {type: integer, description: The number of pending payments.}
    PaymentList:
      type: object
      required: [payments, next]
      properties:
        notice: {type: string, description: Why the payments have no `role`. Absent if they have.}
        payments: {type: array, items: {$ref: '#/components/schemas/Payment'}}
        next: {type: [string, 'null'], description: The `after` of the next page.}
        totals:
          type: object
          description: The sums of all payments that pass the filters. Only the first page has them.
          required: [currencies, months, accounts]
          properties:
            currencies: {type: array, description: The most used currency is first., items: {$ref: '#/components/schemas/PaymentSum'}}
            months:
              type: array
              description: By booking day. The latest month is first.
              items:
                type: object
                required: [month, currencies]
                properties:
                  month: {type: string, description: 'Such as `2024-04`.'}
                  currencies: {type: array, items: {$ref: '#/components/schemas/PaymentSum'}}
            accounts: {type: array, description: 'All accounts, whatever the filters.', items: {type: string}}
    SearchModels:
      type: object
      required: [active, fixed, enabled, suggested, models]
      properties:
        active: {type: string, description: The name of the model in use.}
        fixed: {type: boolean, description: 'Whether the setting `lake.search.model` names it, so that no other can be chosen.'}
        enabled: {type: boolean, description: The setting `lake.search.meaning`.}
        problem: {type: string, description: Why the model in use does not work.}
        suggested: {type: boolean, description: 'Whether the multilingual model would help. Choosing any model, also `bundled`, ends this for good.'}
        models:
          type: array
          description: The models for texts.
          items:
            type: object
            required: [name, title, languages, bytes, installed, downloadable]
            properties:
              name: {type: string, description: '`bundled`, `multilingual` or the name of a folder.'}
              title: {type: string, description: 'The name that its authors gave it, if known.'}
              languages: {type: array, description: ISO 639-1 codes., items: {type: string}}
              bytes: {type: integer, description: The size of its files.}
              memoryBytes: {type: integer, description: How much more memory it needs than the bundled model.}
              partialBytes: {type: integer, description: What an unfinished download has left.}
              installed: {type: boolean}
              downloadable: {type: boolean}
              problem: {type: string, description: Why its folder cannot be used.}
        download:
          type: object
          description: Present while the multilingual model is downloaded or tried, and after a failure.
          required: [bytes, totalBytes]
          properties:
            bytes: {type: integer}
            totalBytes: {type: integer}
            secondsLeft: {type: integer}
            error: {type: string}
        photos:
          type: object
          description: The model that finds photos by what they show. It is in use whenever it is installed. Absent if a model for texts has its name.
          required: [name, title, bytes, memoryBytes, photosPerHour, installed]
          properties:
            name: {type: string, description: '`photos`.'}
            title: {type: string, description: The name that its authors gave it.}
            bytes: {type: integer, description: The size of its files.}
            memoryBytes: {type: integer, description: How much memory it needs while it embeds and searches.}
            photosPerHour: {type: integer, description: About how many photos one core embeds in an hour.}
            partialBytes: {type: integer, description: What an unfinished download has left.}
            installed: {type: boolean}
            problem: {type: string, description: Why it does not work.}
            download:
              type: object
              description: Present while it is downloaded, and after a failure.
              required: [bytes, totalBytes]
              properties:
                bytes: {type: integer}
                totalBytes: {type: integer}
                secondsLeft: {type: integer}
                error: {type: string}
    SearchStatus:
      type: object
      required: [pending, words, meaning, photos]
      properties:
        pending: {type: integer, description: 0 only if everything committed is searchable in all enabled modes.}
        words:
          type: object
          required: [pending]
          properties:
            indexed: {type: integer}
            pending: {type: integer, description: 'An estimate of the records that are not indexed yet, and of the files whose text is still to come.'}
            problem: {type: string, description: Why indexing has stopped.}
        meaning:
          type: object
          required: [state, model, languages, pending]
          properties:
            state:
              type: string
              enum: ['on', 'off', disabled, unavailable]
              description: '`off` is set by the account, `disabled` by the setting `lake.search.meaning`.'
            reason: {type: string, description: 'Why it is unavailable, or what to run if the account had another model on its former shard.'}
            model: {type: string}
            languages: {type: array, description: ISO 639-1 codes., items: {type: string}}
            embedded: {type: integer, description: Records that have an embedding.}
            pending: {type: integer, description: Records that still need one.}
        photos:
          type: object
          description: Search by what photos show.
          required: [state, reason, model, pending]
          properties:
            state:
              type: string
              enum: ['on', 'off', disabled, unavailable]
              description: It is `off` without the photo model, or if the account has turned off search by meaning.
            reason: {type: string, description: Why it is not `on`; otherwise empty.}
            model: {type: string, description: Empty unless it is installed.}
            embedded: {type: integer, description: Photos and videos that are searched by content.}
            pending: {type: integer, description: 'Those that are not yet, without those that cannot get a thumbnail.'}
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
