-- The rows of an iCloud export that its lists name. Derived by store.gallery.
create table photo_listing (
    shard_key      int  not null,
    id             uuid not null,
    -- The ID of an album, or 'favourites' or 'hidden'.
    list           text not null,
    -- Set if several pictures have this name, so that none of them is in the list.
    ambiguous_name text,
    primary key (shard_key, id, list)
);

select fence_tables();

-- The albums of iCloud Photos are selected, counted and listed like those of Google Photos.
create or replace function selected_kind(kind text, feed text) returns text language sql immutable as $$
    select case when kind = 'memory' and feed in ('google.photos', 'icloud.photos') then 'media'
                when is_place_stream(kind, feed) then 'place' else kind end
$$;

create or replace function stored_albums(shard int, reading uuid) returns bigint language sql stable as $$
    select coalesce(sum(s.n), 0)
    from stream t join support s on s.shard_key = t.shard_key and s.stream = t.id
    where t.shard_key = shard and t.kind = 'memory' and t.feed in ('google.photos', 'icloud.photos') and s.reading_id = reading
$$;

create or replace function photo_albums(shard int) returns table (folder text, title text, is_own boolean)
language sql stable as $$
    select folder, case when e.is_deleted or i.title is null and not e.is_own then '' else coalesce(e.name, i.title) end,
           coalesce(e.is_own, false)
    from (select distinct on (1) i.attributes ->> 'folder' as folder, i.title
          from stream s
          join item i on i.shard_key = $1 and i.stream = s.id
          where s.shard_key = $1 and s.kind = 'memory' and s.feed in ('google.photos', 'icloud.photos')
            and i.attributes ->> 'folder' is not null and (s.feed = 'google.photos' or i.title is not null)
          order by 1, i.t desc, i.title desc) i
    full join (select value ->> 'album' as folder,
                      (array_agg(value ->> 'name' order by number desc) filter (where value ->> 'name' is not null))[1] as name,
                      bool_or(value ->> 'kind' = 'create-album') as is_own, bool_or(value ->> 'kind' = 'delete-album') as is_deleted
               from correction
               where shard_key = $1 and value ->> 'kind' in ('create-album', 'rename-album', 'delete-album', 'add-to-album')
               group by 1) e using (folder)
$$;
