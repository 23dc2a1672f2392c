-- Finds a photo's sidecar and copies by name, however far apart their times are. The texts are cut because an index
-- entry has a maximum size and a name in an archive does not.
create index item_file_name on item (
    shard_key,
    left(coalesce(attributes ->> 'folder', ''), 200),
    (left(attributes ->> 'fileName', 200) collate "C")
) where media is not null;
