-- Deletes the links between people that have a name or number which occurs only in this conversation. Other
-- conversations, including hidden ones, are read only if a link names somebody in this one.
with asked(shard, parent) as not materialized (
    values (?::int, ?::uuid)
), links as (
    select c.id, unnest(array[c.value ->> 'person', c.value ->> 'other']) as alias
    from asked a
    join correction c on c.shard_key = a.shard and c.value ->> 'kind' in ('link-person', 'unlink-person')
), aliases as not materialized (
    select m.parent, unnest(array[m.service || ':' || btrim(person), translate(person, ' ()/.-', '')]) as alias
    from (select distinct i.parent, coalesce(i.attributes ->> 'service', s.feed) as service, i.people
          from asked a
          join stream s on s.shard_key = a.shard and s.kind in ('chat', 'call')
          join stored_item i on i.shard_key::bigint = a.shard and i.stream = s.id::int) m,
         unnest(m.people) person
), named as (
    select alias from links where alias ~ '^[+]?[0-9]+$|:'
    intersect
    select alias from aliases where parent = (select parent from asked) and exists (select from links)
), unused as (
    select alias from named
    except
    select alias from aliases where parent <> (select parent from asked) and exists (select from named)
)
delete from correction
where shard_key = (select shard from asked) and id in (select id from links join unused using (alias))
