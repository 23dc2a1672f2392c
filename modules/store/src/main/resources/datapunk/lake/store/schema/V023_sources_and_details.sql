-- detail: the vehicle or activity within the mode, such as 'subway'; empty if unknown.
alter table move add column detail text not null default '';

-- Inputs and result of the choice of sources, see timeline.track.PersonalDevice. All of it is derived again.
-- recording: whether the device moved during most of its hours. Positions are 1e-7 degrees.
-- role: the ordinal of timeline.track.Role; only meaningful if own or fills is set.
alter table device_day
    add column recording boolean     not null default false,
    add column t_first   timestamptz not null default 'epoch',
    add column lon_first int         not null default 0,
    add column lat_first int         not null default 0,
    add column t_last    timestamptz not null default 'epoch',
    add column lon_last  int         not null default 0,
    add column lat_last  int         not null default 0,
    add column role      int         not null default 0;
update device_day set role = 1 where fills;
