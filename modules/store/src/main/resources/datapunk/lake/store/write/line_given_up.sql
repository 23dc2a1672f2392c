-- A line whose reading broke off and was dropped, because an earlier one is complete.
update import_file
set checkpoint = 0, stored = 0, duplicate = 0, superseded = 0, rejected = 0, left_out = 0, elements = '{}', observations = '{}',
    message = concat_ws(' ', message, 'Records imported from it earlier are kept.')
where shard_key = ? and import_id = ? and ordinal = ?
