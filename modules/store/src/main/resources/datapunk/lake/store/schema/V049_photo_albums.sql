-- rotated: the picture is shown with its width and height swapped. folders: those of its items, without Google's years.
alter table photo
    add column rotated   boolean not null default false,
    add column favourite boolean not null default false,
    add column folders   text[]  not null default '{}';

-- The corrections of photos, each with the stored time and the ID of the item that it names.
create function photo_edits(shard int) returns table (id uuid, number bigint, stored bigint, item uuid, value jsonb)
language sql stable as $$
    select c.id, c.number, ('x' || left(h.hex, 16))::bit(64)::bigint, substr(h.hex, 17)::uuid, c.value
    from correction c
    cross join lateral (select encode(decode(translate(c.value ->> 'photo', '-_', '+/'), 'base64'), 'hex') as hex) h
    where c.shard_key = $1 and c.value ->> 'kind' in ('retime-photo', 'move-photo')
$$;
