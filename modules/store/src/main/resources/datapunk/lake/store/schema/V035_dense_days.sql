-- No row of block or series may be too large for the memory, so a dense hour now has several rows.
-- part: 0 for a whole day, otherwise 1 + 1000 * hour + the number of the row within that hour.
-- text_weight: the attributes of the row, with 100 characters counting as much as one point.
-- hash: only a whole day has one.
alter table block add column text_weight int not null default 0;

update block
set part = case when part = 0 then 0 else 1 + 1000 * (part - 1) end,
    hash = case when part = 0 then hash else '' end,
    text_weight = (select coalesce(sum(length(a) / 100), 0) from unnest(attributes) a)
where part > 0 or attributes is not null;

update series set part = 1 + 1000 * (part - 1), hash = '' where part > 0;

-- Some values of a column, unless it has one value for all.
create function slice_of(all_values anyarray, first int, last int) returns anyarray language sql immutable as $$
    select case when cardinality($1) = 1 then $1 else $1[$2:$3] end
$$;

do $$
declare
    dense record;
    b block;
    s series;
    times int[];
    lons int[];
    lats int[];
    numbers float8[];
    intervals int[];
    texts text[];
    packed bytea;
    first int;
    weight int;
    distinct_keys int;
    is_new_key boolean;
    next_part int;
    first_byte int;
    byte int;
    size int;
    shift int;
begin
    for dense in select shard_key, stream, day, part from block where part > 0 and n + text_weight > 20000 loop
        delete from block
        where (shard_key, stream, day, part) = (dense.shard_key, dense.stream, dense.day, dense.part)
        returning * into b;
        -- Concatenating decompresses each value once, instead of on every access.
        times := b.t || '{}'::int[];
        lons := b.lon || '{}'::int[];
        lats := b.lat || '{}'::int[];
        texts := b.attributes || '{}'::text[];
        packed := b.samples || ''::bytea;
        first := 1; weight := 0; next_part := b.part; first_byte := 0; byte := 0;
        for i in 1..b.n loop
            weight := weight + 1 + coalesce(length(texts[i]) / 100, 0);
            if packed is not null then
                -- The samples of each point follow their length, which is a varint.
                size := 0; shift := 0;
                loop
                    size := size + ((get_byte(packed, byte) & 127) << shift);
                    byte := byte + 1; shift := shift + 7;
                    exit when get_byte(packed, byte - 1) < 128;
                end loop;
                byte := byte + size;
            end if;
            continue when i < b.n
                and (weight < 20000 or (times[i], lons[i], lats[i]) = (times[i + 1], lons[i + 1], lats[i + 1]));
            insert into block (shard_key, stream, day, part, n, hash, t, lon, lat, fraction, accuracy, vertical_accuracy,
                               altitude, speed, course, method, flags, device, samples, attributes, text_weight)
            values (b.shard_key, b.stream, b.day, next_part, i - first + 1, '', times[first:i], lons[first:i],
                    lats[first:i], slice_of(b.fraction, first, i), slice_of(b.accuracy, first, i),
                    slice_of(b.vertical_accuracy, first, i), slice_of(b.altitude, first, i), slice_of(b.speed, first, i),
                    slice_of(b.course, first, i), slice_of(b.method, first, i), slice_of(b.flags, first, i),
                    slice_of(b.device, first, i), substring(packed from first_byte + 1 for byte - first_byte),
                    case when b.attributes is not null then texts[first:i] end, weight - (i - first + 1));
            first := i + 1; weight := 0; next_part := next_part + 1; first_byte := byte;
        end loop;
    end loop;

    for dense in select shard_key, stream, day, part from series where part > 0 and n > 20000 loop
        delete from series
        where (shard_key, stream, day, part) = (dense.shard_key, dense.stream, dense.day, dense.part)
        returning * into s;
        times := s.t || '{}'::int[];
        numbers := s.value || '{}'::float8[];
        intervals := s.interval || '{}'::int[];
        first := 1; distinct_keys := 0; next_part := s.part;
        for i in 1..s.n loop
            is_new_key := i = s.n or (times[i], numbers[i]) <> (times[i + 1], numbers[i + 1])
                or cardinality(intervals) > 1 and intervals[i] is distinct from intervals[i + 1];
            distinct_keys := distinct_keys + is_new_key::int;
            continue when i < s.n and (i - first + 1 < 20000 or not is_new_key);
            insert into series (shard_key, stream, day, part, n, keys, hash, t, value, interval, device)
            values (s.shard_key, s.stream, s.day, next_part, i - first + 1, distinct_keys, '', times[first:i],
                    numbers[first:i], slice_of(s.interval, first, i), slice_of(s.device, first, i));
            first := i + 1; distinct_keys := 0; next_part := next_part + 1;
        end loop;
    end loop;
end
$$;

drop function slice_of;

-- The file that an import is reading in its last attempt, so that it can be named if the process dies again.
alter table import add column current_file text;
