-- The read options (zone, dateOrder, encoding) given with an import, and the only file to which they apply.
alter table import
    add column options      jsonb not null default '{}',
    add column options_path text;

-- options: each read option that the reader supports, with its value or "auto".
-- masking: version of the rules that masked secrets; 0 if masking was off, -1 if it changed during the reading.
-- masked: number of masked values; null if they were not counted.
-- oldest_correct: it replaces readings by older versions of its reader even if it has fewer records.
alter table reading
    add column options        jsonb not null default '{}',
    add column masking        int   not null default 1,
    add column masked         bigint,
    add column oldest_correct int   not null default 1;
