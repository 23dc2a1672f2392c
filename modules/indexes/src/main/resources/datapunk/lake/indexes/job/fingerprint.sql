-- Changes when an index is created, dropped, renamed or marked invalid. Far cheaper than reading the catalogue.
select md5(string_agg(concat_ws(' ', indexrelid, indexrelid::regclass, indisvalid, indisready), ',' order by indexrelid))
from pg_index
