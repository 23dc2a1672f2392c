-- Copies of media, in use or waiting to be deleted, whose data folder has no import.
select place, key
from (select place, key from media_source where origin <> 'upload' and key <> ''
      union all
      select place, key from original_lock where deleting) copies
where place not in (?, 'shared') and place not in (select place from import)
