select unnest(paths) from data_folder where id = ?
