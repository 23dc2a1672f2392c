-- The sources of chat files stay while their content has another reading.
with removed as (
    delete from reading where shard_key = ? and id = any (?) returning shard_key, id, content
)
delete from chat_file_source c
where c.shard_key = (select min(shard_key) from removed) and c.content in (
    select content from removed
    except
    select r.content from removed d join reading r using (shard_key, content) where r.id not in (select id from removed))
