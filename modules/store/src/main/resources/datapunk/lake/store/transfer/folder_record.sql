insert into data_folder (id, paths) values (?, ?) on conflict (id) do update set paths = excluded.paths
