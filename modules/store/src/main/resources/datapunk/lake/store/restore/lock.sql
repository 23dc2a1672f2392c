-- "lakerepl" in ASCII. It ends with the session.
select pg_advisory_lock(x'6c616b657265706c'::bigint)
