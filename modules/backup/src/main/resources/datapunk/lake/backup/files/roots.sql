-- What the user has named for an import in place. An import lists the files of a folder, each with a name that begins
-- with that of the folder.
select case when strpos(name, '/') = 0 then path else left(path, strpos(name, '/') - length(name) - 1) end
from import i cross join jsonb_to_recordset(i.given) g (path text, name text, kept boolean)
where i.status <> 'undone' and not kept
union
select path from watched_folder
