delete from alert_mute where rule = $1 and subject = $2
