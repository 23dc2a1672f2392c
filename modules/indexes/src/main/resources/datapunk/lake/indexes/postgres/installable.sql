select count(*)
from pg_available_extensions
where name = ? and installed_version is null and current_setting('is_superuser')::boolean
