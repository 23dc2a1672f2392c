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
