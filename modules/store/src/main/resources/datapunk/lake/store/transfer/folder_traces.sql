-- Where a data folder has been, according to the paths of the sample and of uploads.
select distinct folder
from import i
cross join substring(i.given -> 0 ->> 'path'
    from '^(/.*)/(?:sample/eleven-years\.zip$|uploads/(?:[0-9]+/)?[0-9a-f]{64})') as folder
where i.place in ('', ?) and (i.sample or i.given @> '[{"kept": true}]') and folder is not null
