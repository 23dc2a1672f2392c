with asked (renamed, shard, entry) as (values (?::text, ?::int, ?::text)), held as (
    update removal_hold h set entry = a.renamed from asked a where h.shard_key = a.shard and h.entry = a.entry
)
update removed_item r set entry = a.renamed from asked a where r.shard_key = a.shard and r.entry = a.entry
