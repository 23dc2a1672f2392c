-- Makes uploads of the sources of an import ($2) that the lake has copied, and counts its copies.
select (select count(*) from import i, jsonb_path_query(i.given, '$[*] ? (exists(@.from))')
        where i.shard_key = $1 and i.id = $2),
       media_adopt($1, $2)::text
