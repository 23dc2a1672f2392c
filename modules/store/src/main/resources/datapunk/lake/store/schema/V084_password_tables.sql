-- Tables of passwords were stored if they were below a title row or in a text document.
-- The extracted texts that may have one are filtered again, together with those whose masking is outdated.
update document_text set masking = -1
where text ~* '(pass(word|wort|w.{1,2}rter|phrase|code|wd)|kennw|pwd?\M|mots? de passe|contrase|wachtwoord)';

-- The cells of RTF were joined into one word, so only the file can tell where a table is.
update document_text set state = 'PENDING'
where masking = -1 and type = 'WORD' and text ~ '[a-z](Passwor|Kennwort)|(Passwor[dt]|Kennwort)[A-Z]';

-- An item's own text has a line for each cell, so a table cannot be told from the rest. It goes where the extracted text
-- takes its place. Re-reading corrects the others.
create temporary table password_item as
select d.shard_key, d.stream, d.t, d.item as id
from document_text d
cross join lateral (select body, attributes ->> 'type' as type from stored_item
                    where shard_key = d.shard_key and stream = d.stream and t = d.t and id = d.item offset 0) i
where d.number = 0 and (d.text is not null or d.state = 'SECRET') and d.type in ('WORD', 'SPREADSHEET', 'PRESENTATION')
  and exists (select from string_to_table(i.body, e'\n') line
              where (length(line) < 30 or i.type = 'application/rtf')
                and line ~* '(pass(word|wort|w.{1,2}rter|phrase|code|wd)|kennw|pwd?\M|mots? de passe|contrase|wachtwoord)');

update item set body = null where (shard_key, stream, t, id) in (select * from password_item);
update hidden_item set body = null where (shard_key, stream, t, id) in (select * from password_item);
drop table password_item;
