package datapunk.lake.web.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.ModelsApi;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.response.Responses;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;

/** The routes for embedding models. Only the administrator may use them, because all accounts share the model. */
public record ModelRoutes(Bus bus, Owner owner) {
    private static final String PATH = "/api/search/models";

    /** Adds the routes. */
    public void add(Router router) {
        var ownerOnly = new OwnerOnly(owner);
        router.get(PATH)
                .handler(ownerOnly)
                .handler(ctx -> Responses.reply(
                        ctx,
                        bus.ask(ModelsApi.LIST, new ModelsApi.ForAdministrator(owner))
                                .map(RecordJson::write)));
        router.put("/api/search/model")
                .handler(JsonBody.receiver())
                .handler(ownerOnly)
                .handler(this::use);
        router.delete(PATH + "/:name").handler(ownerOnly).handler(ctx -> change(ctx, 200, ModelsApi.REMOVE));
        router.post(PATH + "/:name/download").handler(ownerOnly).handler(ctx -> change(ctx, 202, ModelsApi.DOWNLOAD));
        router.delete(PATH + "/:name/download").handler(ownerOnly).handler(ctx -> change(ctx, 200, ModelsApi.CANCEL));
    }

    private void use(RoutingContext ctx) {
        var body = BodyFields.read(ctx).explain("Send the name of a model, as in {\"name\": \"multilingual\"}.");
        change(ctx, 200, ModelsApi.USE, body.allow("name").require("name", String.class));
    }

    private void change(RoutingContext ctx, int status, Call<ModelsApi.ForModel, ModelsApi.Models> call) {
        change(ctx, status, call, Objects.requireNonNull(ctx.pathParam("name")));
    }

    private void change(RoutingContext ctx, int status, Call<ModelsApi.ForModel, ModelsApi.Models> call, String name) {
        Responses.reply(
                ctx, status, bus.ask(call, new ModelsApi.ForModel(owner, name)).map(RecordJson::write));
    }
}
