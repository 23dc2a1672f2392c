-- Albums have the kind memory, but are left out and removed with the kind media; see KindGroup.selectAs.
create function selected_kind(kind text, feed text) returns text language sql immutable as $$
    select case when kind = 'memory' and feed = 'google.photos' then 'media' else kind end
$$;

-- The observations of a parse result by selected_kind. Its elements say how many of its memories are albums.
create function selected_counts(observations jsonb, elements jsonb) returns jsonb language sql stable as $$
    select case when observations -> 'memory' is null or elements -> 'albums' is null then observations
        else jsonb_strip_nulls(observations || jsonb_build_object(
            'memory', nullif(greatest((observations ->> 'memory')::bigint - (elements ->> 'albums')::bigint, 0), 0),
            'media', coalesce((observations ->> 'media')::bigint, 0)
                     + least((observations ->> 'memory')::bigint, (elements ->> 'albums')::bigint))) end
$$;

-- The number of stored albums that come from a parse result.
create function stored_albums(shard int, reading uuid) returns bigint language sql stable as $$
    select coalesce(sum(s.n), 0)
    from stream t join support s on s.shard_key = t.shard_key and s.stream = t.id
    where t.shard_key = shard and t.kind = 'memory' and t.feed = 'google.photos' and s.reading_id = reading
$$;

-- The reader of a lake's export did not count albums.
with counted as (
    update reading set elements = elements || jsonb_build_object('albums', stored_albums(shard_key, id))
    where format = 'lake-export' and stored_albums(shard_key, id) > 0
    returning shard_key, id, elements
)
update import_file l set elements = c.elements from counted c where l.shard_key = c.shard_key and l.reading_id = c.id;
