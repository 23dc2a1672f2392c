select lon, lat, street, street_maps from place where shard_key = ? and (street <> '' or street_maps <> '')
