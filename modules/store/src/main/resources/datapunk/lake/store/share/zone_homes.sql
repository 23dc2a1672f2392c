-- The account's secret, the IDs of all its homes, and the places that a source or the user calls home.
select a.zone_secret::text,
       array(select home ->> 'place' from timeline t, json_array_elements(t.overview::json -> 'homes') home
             where t.shard_key = $1),
       array(select unnest(array[p.lon, p.lat]) from place p
             where p.shard_key = $1 and p.named and lower(p.name) in ('home', 'zuhause', 'zu hause')
             order by p.t_first)
from account a
where a.shard_key = $1
