package datapunk.lake.formats.csvtrack;

/** What a column of a table of positions says. Its names are written in small letters and digits only, the best first. */
enum Role {
    LATITUDE(
            "latitude latitudens lat latitudee7 late7 latitudee6 breitengrad breite latitud latitudine breedtegraad ycoord"
                    + " geografischebreite geographischebreite breddegrad breddgrad leveysaste szerokość szerokośćgeograficzna"
                    + " zeměpisnášířka szélesség enlem широта γεωγραφικόπλάτος 緯度 纬度 위도"),
    LONGITUDE(
            "longitude longitudeew lon lng long longitudee7 lone7 lnge7 longitudee6 laengengrad längengrad länge longitud"
                    + " longitudine lengtegraad xcoord laenge geografischelänge geographischelänge længdegrad lengdegrad längdgrad"
                    + " pituusaste długość długośćgeograficzna zeměpisnádélka hosszúság boylam долгота довгота γεωγραφικόμήκος"
                    + " 経度 经度 經度 경도"),
    /** The longitude, if nothing else is and the values fit. */
    X("x xcoordinate coordx xkoordinate"),
    Y("y ycoordinate coordy ykoordinate"),
    /** Both in one cell, latitude first, or as WKT. */
    POSITION(
            "wkt geom geometry thegeom latlng latlon latlong latitudelongitude coordinates coordinate position location"
                    + " koordinaten coordonnées coordenadas координаты"),
    /** Both in one cell, longitude first. */
    POSITION_LONGITUDE_FIRST("lonlat lnglat longlat"),
    NORTH_SOUTH("ns nsindicator latitudehemisphere latitudedirection latref latituderef"),
    EAST_WEST("ew ewindicator longitudehemisphere longitudedirection lonref longituderef"),
    END_LATITUDE("endlatitude endlat latitudeend dropofflat dropofflatitude destinationlat destinationlatitude tolat"),
    END_LONGITUDE(
            "endlongitude endlon endlng endlong longitudeend dropofflng dropofflon dropofflongitude destinationlon"
                    + " destinationlng destinationlongitude tolon tolng"),
    START(
            "starttime start startedat starttimestamp begintriptime arrival arrived arrivaltime begin startzeit beginn ankunft"),
    START_DATE("startdate arrivaldate startdatum"),
    END("endtime end endedat endtimestamp dropofftime departure departed departuretime finish endzeit ende abfahrt"),
    END_DATE("enddate departuredate enddatum"),
    TIME("fixtime gpstime utctime time timestamp datetime timestamputc datetimeutc timeutc isotime recordedat tst when"
            + " timestampms timems epoch unixtime unixtimestamp epochtime timelong dateandtime datumuhrzeit datumzeit"
            + " datumunduhrzeit dateheure dateetheure fechahora fechayhora datahora dataehora dataora dataeora датаивремя"
            + " 日時 日期时间 일시 zeit zeitstempel zeitpunkt uhrzeit horodatage heure hora ora orario tijd tijdstip"
            + " klokkeslett aika czas godzina čas idő saat время час ώρα 時刻 時間 时间 시간 시각 devicetime localtime"
            + " ortszeit lokalzeit measuredat loggedat"),
    /** When a record was stored; the time of the position only where nothing else tells it. */
    STORED("createdat servertime receivedat insertedat"),
    DATE("utcdate date gpsdate datum localdate day fecha dato päivämäärä dátum tarih дата ημερομηνία 日付 日期 날짜"),
    ZONE("timezone tz timezoneid timezonename tzid tzname zoneid utcoffset gmtoffset timezoneoffset tzoffset zoneoffset"
            + " timeoffset zeitzone fuseauhoraire fuseau zonahoraria husohorario fusohorário fusoorario tijdzone tidszon"
            + " strefaczasowa часовойпояс タイムゾーン 时区 시간대 zone offset"),
    ALTITUDE(
            "altitude alt elevation ele height hoehe höhe altitud altitude1 altitudine altura hoogte wysokość высота 高度"
                    + " 標高 海拔 고도"),
    ACCURACY("accuracy acc horizontalaccuracy hacc gpsaccuracy genauigkeit precision precisione precisão nauwkeurigheid"
            + " точность 精度"),
    VERTICAL_ACCURACY("verticalaccuracy vacc vac altitudeaccuracy"),
    SPEED("speed velocity vel spd groundspeed geschwindigkeit geschw vitesse velocidad velocità velocidade snelheid"
            + " prędkość скорость 速度 속도"),
    COURSE("heading bearing course cog direction track azimuth richtung kurs"),
    METHOD("provider source sourcetype positioningmethod method"),
    DEVICE("deviceid device devicename deviceuid trackerid tracker imei uniqueid topic tid"),
    BATTERY("battery batterylevel batt bat batterypercent batterypercentage akku"),
    HEART_RATE("heartrate hr heart heartratebpm bpm puls pulse herzfrequenz"),
    CADENCE("cadence cad caden cadencerpm"),
    POWER("power watts powerinwatts"),
    TEMPERATURE("temperature temp atemp temperaturec"),
    NAME(
            "name title label placename titel bezeichnung nom nombre nome naam namn navn nazwa název название имя назва όνομα"
                    + " 名前 名称 名稱 이름"),
    TYPE("type activitytype kind category"),
    DESCRIPTION(
            "description desc notes note comment comments cmt beschreibung descripción descrizione descrição описание");

    private final String names;

    Role(String names) {
        this.names = names;
    }

    String[] names() {
        return names.split(" ", -1);
    }

    /** Whether it says where or when. */
    boolean isPlaceOrTime() {
        return compareTo(ZONE) <= 0;
    }
}
