-- Each table gives its own nearest messages. Asked for those of both, PostgreSQL sorts the whole conversation while
-- nothing is hidden, because it then reads hidden_item without an index.
create or replace function chat_context(shard int, parent uuid, t timestamptz) returns jsonb
language sql stable set enable_bitmapscan = off set jit = off as $$
    with near as (
        select n.*
        from stream s
        cross join lateral (
            with plain as not materialized (
                select i.t, i.title, i.body, i.is_hidden
                from (select *, false as is_hidden from item union all select *, true from hidden_item) i
                where i.shard_key::bigint = $1 and i.stream = s.id::int and i.parent = $2
                  and case when i.body <> '' and i.geom is null and strpos(i.body, chr(8296)) = 0
                           then not i.attributes ?| array['system', 'attachments', 'positionDeleted'] end)
            ((select * from plain where not is_hidden and t <= $3 order by t desc limit 16)
             union all
             (select * from plain where is_hidden and t <= $3 order by t desc limit 16)
             order by t desc limit 16)
            union all
            ((select * from plain where not is_hidden and t > $3 order by t limit 16)
             union all
             (select * from plain where is_hidden and t > $3 order by t limit 16)
             order by t limit 16)) n
        where s.shard_key = $1 and s.kind = 'chat'
    )
    select jsonb_build_object('parent', $2, 'title', coalesce(max(title), ''), 'samples', jsonb_agg(jsonb_build_array(
               mail_millis(t), left(encode(sha256(convert_to(body, 'UTF8')), 'hex'), 4)) order by t))
    from near
    having count(*) > 0
$$;
