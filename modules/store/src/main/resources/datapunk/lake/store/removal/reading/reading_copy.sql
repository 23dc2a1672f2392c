insert into reading (id, shard_key, content, format, complete, records, rejected, partial, message, bytes, elements,
                     observations, reader_version, rules_version, due, head, declined_reader, declined_rules, declined,
                     deleted, deleted_periods, without, left_out, options, masking, masked, oldest_correct,
                     lacks_attachments, exported, left_out_attachments, remasked, cut, is_final)
select ?, shard_key, content, format, complete, records, rejected, partial, message, bytes, elements,
       observations, reader_version, rules_version, due, head, declined_reader, declined_rules, declined,
       deleted, deleted_periods, without, left_out, options, masking, masked, oldest_correct, lacks_attachments, exported,
       left_out_attachments, remasked, cut, is_final
from reading where shard_key = ? and id = ?
