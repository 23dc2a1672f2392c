package datapunk.lake.sample.people;

import datapunk.lake.sample.life.Address;
import java.time.ZoneId;

/** Towns in which made-up people live or stay. */
public enum City {
    UTRECHT("Europe/Amsterdam", 52.0907, 5.1214, 52.3092, 4.7620),
    LEIPZIG("Europe/Berlin", 51.3397, 12.3731, 51.4209, 12.2243),
    LYON("Europe/Paris", 45.7578, 4.8320, 45.7215, 5.0788),
    LEEDS("Europe/London", 53.7997, -1.5492, 53.8679, -1.6605),
    MADRID("Europe/Madrid", 40.4168, -3.7038, 40.4918, -3.5695),
    COPENHAGEN("Europe/Copenhagen", 55.6790, 12.5390, 55.6279, 12.6455),
    CHICAGO("America/Chicago", 41.8920, -87.6700, 41.9786, -87.9048),
    DENVER("America/Denver", 39.7392, -104.9847, 39.8480, -104.6730),
    TOKYO("Asia/Tokyo", 35.6938, 139.7036, 35.7719, 140.3929),
    BENGALURU("Asia/Kolkata", 12.9716, 77.5946, 13.1989, 77.7068),
    MELBOURNE("Australia/Melbourne", -37.7950, 144.9900, -37.6690, 144.8410),
    LISBON("Europe/Lisbon", 38.7223, -9.1493, 38.7742, -9.1342),
    ATHENS("Europe/Athens", 37.9838, 23.7275, 37.9364, 23.9445),
    MARRAKESH("Africa/Casablanca", 31.6295, -7.9911, 31.6069, -8.0363);

    private static final double TERMINAL = 280;

    private final ZoneId zone;
    private final double lat;
    private final double lon;
    private final Address airport;

    City(String zone, double lat, double lon, double airportLat, double airportLon) {
        this.zone = ZoneId.of(zone);
        this.lat = lat;
        this.lon = lon;
        airport = new Address("Airport of " + name(), airportLat, airportLon, 20, TERMINAL);
    }

    ZoneId zone() {
        return zone;
    }

    double lat() {
        return lat;
    }

    double lon() {
        return lon;
    }

    Address airport() {
        return airport;
    }
}
