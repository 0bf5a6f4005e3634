import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class Orders {}
