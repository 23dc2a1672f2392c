-- Different emails can have the same Message-ID, and so the same item ID. Their time tells them apart.
-- digest: of an email's subject and text, to find the version that is shown among its copies.
alter table media_file add column digest uuid;
alter table media_file drop constraint media_file_pkey, add primary key (shard_key, item, source, entry, start);

-- A copy that was made for such an ID may hold another of its emails. The next scan replaces those with this digest.
update media_file f set digest = '00000000-0000-0000-0000-000000000000'
from media_source c, (
    select i.shard_key, i.id
    from stream s
    join (select shard_key, stream, t, id from stored_item union all select shard_key, stream, t, id from removed_item) i
        on i.shard_key = s.shard_key and i.stream = s.id
    where s.feed = 'mail'
    group by i.shard_key, i.id
    having min(i.t) <> max(i.t)
) reused
where f.shard_key = reused.shard_key and f.item = reused.id
  and c.shard_key = f.shard_key and c.id = f.source and c.origin = 'copy';

-- The copies that the lake has made of a photo, or of one version of an email.
create function media_copies(shard int, item uuid, t timestamptz, digest uuid) returns setof uuid language sql stable as $$
    select o.source
    from media_file o
    join media_source c on c.shard_key = o.shard_key and c.id = o.source
    where o.shard_key = $1 and o.item = $2 and c.origin = 'copy'
      and ($4 is null or o.t = $3 and coalesce(o.digest, $4) = $4)
$$;

-- Threads are derived again. own: the key of the email's ID, or 0. subject: a hash of its subject without prefixes.
truncate mail_message, mail_key, mail_tag, mail_state;
alter table mail_message add column own bigint not null, add column subject bigint not null;
create index mail_message_own on mail_message (shard_key, own);

-- The key of an ID that emails with different subjects have had. It connects only emails with the same subject.
create table mail_reused (
    shard_key int    not null,
    key       bigint not null,
    primary key (shard_key, key)
);

-- The seconds since 1970 of a vCard's REV, in any notation of ISO 8601 or as a Unix time; null for anything else.
create function card_revision(rev text) returns float8 language plpgsql immutable strict parallel safe as $$
declare
    part text[];
begin
    if rev ~ '^1\d{9}(?:\d{3})?$' then
        return left(rev, 10)::float8;
    end if;
    part := regexp_match(rev, '([0-9]{4})[-/.]?([01][0-9])[-/.]?([0-3][0-9])[Tt ]?([0-9]{2})?:?([0-9]{2})?:?'
                              '([0-9]{2}(?:\.[0-9]{1,9})?)? ?(?:([-+])([0-9]{2}):?([0-9]{2})?)?');
    return extract(epoch from timestamp '2000-01-01' + make_interval(
               part[1]::int - 2000, part[2]::int - 1, 0, part[3]::int - 1,
               coalesce(part[4]::int, 0) - coalesce((part[7] || part[8])::int, 0),
               coalesce(part[5]::int, 0) - coalesce((part[7] || part[9])::int, 0),
               coalesce(part[6]::float8, 0)));
end
$$;

-- Of several versions of a card, the one with the latest REV is shown.
create or replace function item_shown(shard int, stream int, t timestamptz, id uuid) returns setof item
language sql stable as $$
    select *
    from (select * from item i
          where $3 <> '-infinity' and i.shard_key = $1 and i.stream = $2 and i.t = $3 and i.id = $4
          union all
          select * from item i
          where $3 = '-infinity' and i.shard_key = $1 and i.stream = $2 and i.t = '-infinity' and i.id = $4) i
    order by i.t_start desc nulls last,
             case when i.t = '-infinity' then card_revision(i.attributes ->> 'REV') end desc nulls last,
             i.stated desc, i.payload desc
    limit 1
$$;

-- Caches and the search index read the cards with several versions again.
with changed as (
    select d.shard_key, d.stream, d.day
    from item_day d
    join stream s on s.shard_key = d.shard_key and s.id = d.stream
    where s.kind = 'contact' and d.n > d.keys
), generations as (
    update generation set gen = gen + 1 where shard_key in (select shard_key from changed) returning shard_key, gen
), days as (
    update day_change d set gen = g.gen
    from changed c join generations g using (shard_key)
    where (d.shard_key, d.stream, d.day) = (c.shard_key, c.stream, c.day)
)
insert into change (shard_key, gen, everything, days, cells) select shard_key, gen, true, '{}', '{}' from generations;
