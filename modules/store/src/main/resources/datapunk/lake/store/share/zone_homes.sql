-- The account's secret, the IDs of all places that may have been its home, and the positions that a source or the user
-- calls home. No correction of homes removes one. Homes that the user has set come last, so that they displace no zone
-- nearby. An overview from an earlier version has the candidates under 'homes'.
select a.zone_secret::text,
    array(select home ->> 'place'
        from timeline t,
            json_array_elements(coalesce(t.overview::json -> 'homeCandidates', t.overview::json -> 'homes')) home
        where t.shard_key = $1),
    array(select unnest(array[p.lon, p.lat]) from place p
        where p.shard_key = $1 and p.named and lower(p.name) in ('home', 'zuhause', 'zu hause') order by p.t_first)
    || array(select (unnest(array[c.value ->> 'lon', c.value ->> 'lat'])::numeric * 1e7)::int from correction c
        where c.shard_key = $1 and c.value ->> 'kind' = 'set-home' order by c.number)
from account a
where a.shard_key = $1
